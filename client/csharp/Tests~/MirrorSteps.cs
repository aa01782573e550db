using System;
using System.Collections;
using System.Collections.Generic;
using System.Globalization;
using System.Linq;
using System.Reflection;
using Muster.Typed;

namespace Muster.Driver
{
    /// <summary>Passes the packets of a generated game to the mirror of the SDK, and spells what it shows.</summary>
    internal static class MirrorSteps
    {
        private const int SpelledMax = 2_000;

        private static Func<string[], string> _step = null!;

        /// <summary>The bytes that the mirror has allocated for the last state.</summary>
        private static long _allocated;

        /// <summary>Takes a step of LossyClient.java, and returns its reply.</summary>
        internal static string Execute(string[] words)
        {
            if (words[0] != "reset")
            {
                return words[0] == "allocated" ? $"{_allocated}" : _step(words);
            }
            Type game = Type.GetType("Games." + words[1].ToUpperInvariant())!;
            Type state = game.GetNestedType("State")!;
            _step = (Func<string[], string>)typeof(MirrorSteps)
                .GetMethod(nameof(Start), BindingFlags.Static | BindingFlags.NonPublic)!
                .MakeGenericMethod(state, state.GetProperty("Mobs")!.PropertyType.GenericTypeArguments[1])
                .Invoke(null, new[] { game.GetField("Game")!.GetValue(null) })!;
            return "";
        }

        private static Func<string[], string> Start<TState, TMob>(Game<TState> game) where TState : class
        {
            var mirror = new Mirror<TState>(game);
            var timeline = new Timeline<TState>(1);
            IReadOnlyDictionary<int, TMob> known = new Dictionary<int, TMob>();
            (string reply, int shownTick) = ("", 0);
            mirror.Happened += it => reply += TextOf(it);
            mirror.Mismatched += difference => reply += difference;

            static IReadOnlyDictionary<int, TMob> MobsOf(TState state) =>
                (IReadOnlyDictionary<int, TMob>)Get(state, "Mobs")!;

            string SpellState(TState state)
            {
                var changes = new List<string>();
                Entities<TMob>.Compare(known, known = MobsOf(state),
                    (id, _) => changes.Add($"+{id}"), null, (id, _) => changes.Add($"-{id}"));
                timeline.Add(shownTick = mirror.Tick, state, 0);
                float? y = timeline.ValueAt(
                    shownTick - 0.5, it => MobsOf(it).TryGetValue(0, out TMob? mob) ? (int)Get(mob!, "Y")! : null);
                string text = TextOf(state) + string.Concat(changes.Order(StringComparer.Ordinal));
                return $" {shownTick} {(y == null ? -1 : Math.Round(12 * y.Value))} " +
                    (text.Length > SpelledMax ? text.Aggregate(0, (hash, it) => 31 * hash + it) : text);
            }

            return words =>
            {
                reply = words[0] == "ack" && mirror.IsAckDue ?
                    Convert.ToHexString(mirror.Encode(null, 0)).ToLowerInvariant() : "";
                if (words[0] == "state")
                {
                    (byte[] payload, long before) = (Convert.FromHexString(words[2]), Allocated);
                    mirror.OnState(int.Parse(words[1], CultureInfo.InvariantCulture), payload);
                    _allocated = Allocated - before;
                }
                else if (words[0] == "event")
                {
                    mirror.OnEvent(Convert.FromHexString(words[1]));
                }
                return reply + (mirror.Tick == shownTick ? "" : SpellState(mirror.State!));
            };
        }

        private static long Allocated => GC.GetAllocatedBytesForCurrentThread();

        private static object? Get(object owner, string name) => owner.GetType().GetProperty(name)!.GetValue(owner);

        private static string TextOf(object? value) => value switch
        {
            null => "null",
            string or bool or long => Program.TextOf(value),
            Enum => value.ToString()!,
            int or float or double => $"{(long)(4 * Convert.ToDouble(value, CultureInfo.InvariantCulture))}",
            IEnumerable map when value.GetType().GetProperty("Keys") != null =>
                Braced(map.Cast<object>().Select(it => (TextOf(Get(it, "Key")), Get(it, "Value")))) +
                (map.Cast<object>().Count() == (int)Get(map, "Count")! ? "" : " has another size"),
            IEnumerable list => $"[{string.Join(",", list.Cast<object>().Select(TextOf))}]",
            _ => Braced(value.GetType().GetProperties()
                .Where(it => !it.Name.EndsWith("Hidden", StringComparison.Ordinal))
                .Select(it => (it.Name.ToLowerInvariant(), it.GetValue(value)))
                .Append(("$type", value.GetType().GetInterfaces().Length > 0 ? value.GetType().Name : null))),
        };

        private static string Braced(IEnumerable<(string Name, object? Value)> fields) =>
            "{" + string.Join(",", fields.Where(it => it.Value != null).Select(it => $"{it.Name}={TextOf(it.Value)}")
            .Order(StringComparer.Ordinal)) + "}";
    }
}
