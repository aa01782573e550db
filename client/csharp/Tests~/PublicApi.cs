using System;
using System.Collections.Generic;
using System.Linq;
using System.Reflection;
using System.Text.RegularExpressions;

namespace Muster.Driver
{
    /// <summary>Lists the facts about the SDK on which a program can rely. A compatible change only adds lines.</summary>
    internal static class PublicApi
    {
        private const BindingFlags Declared =
            BindingFlags.Public | BindingFlags.Instance | BindingFlags.Static | BindingFlags.DeclaredOnly;

        internal static IEnumerable<string> Lines() => typeof(MusterClient).Assembly.GetExportedTypes()
            .SelectMany(type => FactsOf(type).Select(fact => $"{type} {Regex.Replace(fact, @"\w+\.|`\d", "")}"))
            .Distinct().OrderBy(line => line, StringComparer.Ordinal);

        /// <summary>The abstract methods share one line, because a further one breaks each implementation.</summary>
        private static IEnumerable<string> FactsOf(Type type) => type.GetMembers(Declared).SelectMany(FactsOf)
            .Concat(type.GetInterfaces().Where(it => it.IsVisible && !type.IsEnum).Select(it => $"is {it}"))
            .Append($"is {type.BaseType} and requires [" + string.Join(", ", type.GetMethods()
                .Where(it => it.IsAbstract).Select(it => it.Name).OrderBy(it => it, StringComparer.Ordinal)) + "]");

        private static IEnumerable<string> FactsOf(MemberInfo member) => member switch
        {
            MethodBase method => CallsOf(method),
            FieldInfo field => new[] { field.Name + ": " + (field.FieldType.IsEnum && field.IsLiteral ?
                field.GetRawConstantValue() : field.FieldType) },
            _ => Array.Empty<string>(),
        };

        /// <summary>Returns a line for each number of arguments that a caller may pass.</summary>
        private static IEnumerable<string> CallsOf(MethodBase method)
        {
            ParameterInfo[] all = method.GetParameters();
            for (int count = all.Count(it => !it.IsOptional); count <= all.Length; count++)
            {
                string parameters = string.Join(", ", all.Take(count).Select(it => $"{it.ParameterType} {it.Name}"));
                yield return (method.IsStatic ? "static " : "") + $"{method.Name}({parameters})" +
                    (method is MethodInfo returning ? $": {returning.ReturnType}" : "");
            }
        }
    }
}
