using System;
using System.Collections;
using System.Collections.Generic;
using System.Globalization;
using System.Linq;
using System.Text.RegularExpressions;

namespace Muster
{
    /// <summary>
    /// JSON for the generated code of services, since .NET Standard has none. A tree is made of bool, long, double,
    /// string, lists, dictionaries and null. A missing value reads as zero or as empty.
    /// </summary>
    public static class Json
    {
        private static readonly Regex Token = new("\"(?:[^\"\\\\]|\\\\.)*\"|[-+.\\w]+|[\\[\\]{}]");

        /// <summary>Reads valid JSON, as a node sends it.</summary>
        public static object? Parse(string json) =>
            Read(new Queue<string>(Token.Matches(json).Cast<Match>().Select(it => it.Value)));

        public static string Print(object? tree) => tree switch
        {
            null => "null",
            bool flag => flag ? "true" : "false",
            string or Enum => "\"" + Regex.Replace(
                tree.ToString()!, "[\"\\\\\\x00-\\x1F]", it => $"\\u{(int)it.Value[0]:x4}") + "\"",
            IDictionary<string, object?> members =>
                "{" + string.Join(",", members.Select(it => Print(it.Key) + ":" + Print(it.Value))) + "}",
            IEnumerable list => "[" + string.Join(",", list.Cast<object?>().Select(Print)) + "]",
            _ => ((IFormattable)tree).ToString(tree is float or double ? "R" : "D", CultureInfo.InvariantCulture),
        };

        public static object? Member(object? tree, string name) =>
            tree is Dictionary<string, object?> members && members.TryGetValue(name, out object? value) ? value : null;

        /// <summary>A constant of a later version reads as -1.</summary>
        public static T AsConstant<T>(object? tree) where T : struct =>
            Enum.TryParse(tree as string, out T constant) ? constant : (T)Enum.ToObject(typeof(T), -1);

        public static T AsOptional<T>(object? tree, Func<object, T> read) => tree == null ? default! : read(tree);

        public static IReadOnlyList<T> AsList<T>(object? tree, Func<object?, T> read) =>
            (tree as List<object?> ?? new()).Select(read).ToList();

        public static IReadOnlyDictionary<TKey, T> AsMap<TKey, T>(
            object? tree, Func<object?, TKey> readKey, Func<object?, T> read) where TKey : notnull =>
            (tree as Dictionary<string, object?> ?? new()).GroupBy(it => readKey(it.Key))
                .ToDictionary(it => it.Key, it => read(it.First().Value));

        public static object? OfList<T>(IEnumerable<T>? list, Func<T, object?> write) => list?.Select(write);

        public static object? OfMap<TKey, T>(IReadOnlyDictionary<TKey, T>? map, Func<T, object?> write) =>
            map?.ToDictionary(it => it.Key!.ToString()!, it => write(it.Value));

        private static object? Read(Queue<string> tokens)
        {
            string token = tokens.Dequeue();
            if (token is "[" or "{")
            {
                var values = new List<object?>();
                while (tokens.Peek() is not ("]" or "}"))
                {
                    values.Add(Read(tokens));
                }
                return tokens.Dequeue() == "]" ? values : Enumerable.Range(0, values.Count / 2)
                    .ToDictionary(i => (string)values[2 * i]!, i => values[2 * i + 1]);
            }
            return token[0] == '"' ? Regex.Unescape(token[1..^1]) : token == "null" ? null :
                token is "true" or "false" ? token == "true" :
                long.TryParse(token, NumberStyles.Integer, CultureInfo.InvariantCulture, out long whole) ?
                (object)whole :
                double.Parse(token, CultureInfo.InvariantCulture);
        }
    }
}
