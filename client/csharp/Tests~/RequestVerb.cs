using System;
using System.Collections;
using System.Collections.Generic;
using System.Globalization;
using System.Linq;
using System.Reflection;
using System.Text;
using System.Threading.Tasks;
using Muster.Protocol;

namespace Muster.Driver
{
    /// <summary>The verb "request", which finds any plain message and its fields by their names.</summary>
    internal static class RequestVerb
    {
        internal static async Task<object> RunAsync(MusterClient client, string message, string shown)
        {
            string[] parts = message.Split(',');
            Type type = typeof(Message).Assembly.GetType("Muster.Protocol." + parts[0], true)!;
            object request = Activator.CreateInstance(type)!;
            foreach (string[] sides in parts.Skip(1).Select(it => it.Split('=', 2)))
            {
                Set(request, sides[0].Split('.'), sides[1]);
            }
            // The SDK's method, for the reply of this message.
            MethodInfo send = new Func<IPlainRequest<Message>, Task<Message>>(client.RequestAsync).Method
                .GetGenericMethodDefinition()
                .MakeGenericMethod(type.GetInterface(typeof(IPlainRequest<>).Name)!.GenericTypeArguments);
            var task = (Task)send.Invoke(client, new[] { request })!;
            await task;
            object reply = PropertyOf(task, "result").GetValue(task)!;
            return shown.Split(',', StringSplitOptions.RemoveEmptyEntries).SelectMany(it => Read(reply, it.Split('.')));
        }

        private static void Set(object target, string[] path, string text)
        {
            PropertyInfo property = PropertyOf(target, path[0]);
            Type type = property.PropertyType;
            if (path.Length == 1)
            {
                property.SetValue(target, type == typeof(byte[]) ? Encoding.UTF8.GetBytes(text) :
                    type.IsEnum ? Enum.Parse(type, text.Replace("_", ""), true) :
                    Convert.ChangeType(text, type, CultureInfo.InvariantCulture));
                return;
            }
            var entries = (IList)property.GetValue(target)!;
            int index = int.Parse(path[1], CultureInfo.InvariantCulture);
            if (index == entries.Count)
            {
                entries.Add(Activator.CreateInstance(type.GenericTypeArguments[0]));
            }
            Set(entries[index]!, path[2..], text);
        }

        private static IEnumerable<object?> Read(object source, string[] path) =>
            PropertyOf(source, path[0]).GetValue(source) switch
            {
                byte[] bytes => new[] { Encoding.UTF8.GetString(bytes) },
                IList entries => entries.Cast<object>().SelectMany(it => Read(it, path[1..])),
                var value => new[] { value },
            };

        /// <summary>A field with the name of its message is a property that ends in Value.</summary>
        private static PropertyInfo PropertyOf(object target, string name) =>
            target.GetType().GetProperty(char.ToUpperInvariant(name[0]) + name[1..]) ??
            target.GetType().GetProperty(char.ToUpperInvariant(name[0]) + name[1..] + "Value") ??
            throw new InvalidOperationException("no field " + name);
    }
}
