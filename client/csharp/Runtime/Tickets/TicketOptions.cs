using System;
using System.Collections.Generic;
using System.Linq;
using System.Text;
using System.Text.RegularExpressions;
using Muster.Protocol;

namespace Muster
{
    /// <summary>
    /// What the rules of a queue, and the game, know of the player. docs/games/matchmaking.md has the limits.
    /// </summary>
    public sealed class TicketOptions
    {
        private const int BytesMax = 896;
        private const int AttributesMax = 32;

        /// <summary>Further regions are left out of a ticket.</summary>
        private const int RegionsMax = 8;

        /// <summary>The first byte of packed UUIDs, and its bits for their spelling.</summary>
        private const int PackedMark = 0xF8;
        private const int UpperCase = 1;
        private const int WithoutDashes = 2;

        public Dictionary<string, double> Numbers { get; } = new();

        public Dictionary<string, string> Texts { get; } = new();

        public Dictionary<string, IReadOnlyList<string>> Lists { get; } = new();

        public Dictionary<string, IReadOnlyDictionary<string, double>> Maps { get; } = new();

        /// <summary>Milliseconds to each region. If empty, the ticket gets those that were measured.</summary>
        public Dictionary<string, double> Latencies { get; } = new();

        /// <summary>The users that the player must not meet.</summary>
        public List<string> Blocked { get; } = new();

        public byte[] JoinData { get; set; } = Array.Empty<byte>();

        /// <summary>Packs UUIDs only if the plain form, which all SDKs send, is too long.</summary>
        internal byte[] Encode()
        {
            byte[] plain = Encode(false);
            return plain.Length <= BytesMax ? plain : Encode(true);
        }

        /// <summary>Adds as many of the first latencies as fit to encoded options that have none.</summary>
        internal static byte[] WithLatencies(byte[] encoded, IEnumerable<KeyValuePair<string, int>> latencies)
        {
            var all = (TicketAttributes)Message.Decode(encoded)!;
            if (all.Attributes.Count == AttributesMax || all.Attributes.Exists(it => it.Kind == ValueKind.Latencies))
            {
                return encoded;
            }
            TicketAttributesAttributesEntry added =
                Of("", ValueKind.Latencies, latencies.Take(RegionsMax).SelectMany(it => One(it.Key, it.Value)));
            all.Attributes.Insert(0, added);
            while (added.Values.Count > 0 && all.Encode().Length > BytesMax)
            {
                added.Values.RemoveAt(added.Values.Count - 1);
            }
            return added.Values.Count > 0 ? all.Encode() : encoded;
        }

        private byte[] Encode(bool isPacked)
        {
            IEnumerable<(byte[], double)> ListOf(IEnumerable<string> texts) =>
                (isPacked ? Pack(texts) : texts.Select(Encoding.UTF8.GetBytes)).Select(bytes => (bytes, 0.0));
            ValueKind listKind = isPacked ? ValueKind.PackedStringList : ValueKind.StringList;
            return new TicketAttributes
            {
                Attributes = Numbers.Select(it => Of(it.Key, ValueKind.Number, One("", it.Value)))
                    .Concat(Texts.Select(it => Of(it.Key, ValueKind.String, One(it.Value, 0))))
                    .Concat(Lists.Select(it => Of(it.Key, listKind, ListOf(it.Value))))
                    .Concat(Maps.Select(it => Of(it.Key, ValueKind.StringNumberMap, MapOf(it.Value))))
                    .Append(Of("", ValueKind.Latencies, MapOf(Latencies)))
                    .Append(Of("", ValueKind.BlockedPlayers, ListOf(Blocked)))
                    .Where(it => it.Name.Length > 0 || it.Values.Count > 0).ToList(),
                JoinData = JoinData,
            }.Encode();
        }

        private static (byte[], double)[] One(string text, double number) =>
            new[] { (Encoding.UTF8.GetBytes(text), number) };

        private static IEnumerable<(byte[], double)> MapOf(IReadOnlyDictionary<string, double> map) =>
            map.SelectMany(it => One(it.Key, it.Value));

        private static TicketAttributesAttributesEntry Of(
            string name, ValueKind kind, IEnumerable<(byte[] Text, double Number)> values) => new()
            {
                Name = name,
                Kind = kind,
                Values = values
                    .Select(it =>
                        new TicketAttributesAttributesValuesEntry { Text = it.Text, Number = it.Number }).ToList(),
            };

        /// <summary>UUIDs that follow each other in one spelling share a value, with 16 bytes for each.</summary>
        private static IEnumerable<byte[]> Pack(IEnumerable<string> texts)
        {
            var values = new List<List<byte>>();
            int previous = 0;
            foreach (string text in texts)
            {
                int mark = MarkOf(text);
                if (mark == 0 || mark != previous)
                {
                    values.Add(mark == 0 ? Encoding.UTF8.GetBytes(text).ToList() : new List<byte> { (byte)mark });
                }
                string digits = mark == 0 ? "" : text.Replace("-", "");
                values[^1].AddRange(
                    Enumerable.Range(0, digits.Length / 2).Select(i => Convert.ToByte(digits.Substring(2 * i, 2), 16)));
                previous = mark;
            }
            return values.Select(value => value.ToArray());
        }

        /// <summary>Returns 0 for a text that would not be restored exactly.</summary>
        private static int MarkOf(string text) =>
            !Regex.IsMatch(text, @"^([0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}|[0-9a-fA-F]{32})\z") ||
            text.Any(char.IsLower) && text.Any(char.IsUpper) ? 0 :
            PackedMark | (text.Any(char.IsUpper) ? UpperCase : 0) | (text.Contains('-') ? 0 : WithoutDashes);
    }
}
