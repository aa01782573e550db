using System.Collections.Generic;
using System.Globalization;
using System.Linq;

namespace Muster.Typed
{
    /// <summary>The type of a value of a typed game. docs/typed-wire.md describes its text and its slots.</summary>
    internal sealed class Shape
    {
        private Shape(Queue<string> words)
        {
            Kind = words.Dequeue();
            Min = Kind is "int" or "float" ? NumberOf(words) : 0;
            Max = Kind is "bool" or "long" or "double" ? 1 : NumberOf(words);
            Element = Kind is "list" or "map" ? new Shape(words) : null;
            Names = Enumerable.Range(0, Kind == "enum" ? Max : 0).Select(_ => words.Dequeue()).ToList();
            Slots = Kind switch
            {
                "record" => 0,
                "long" or "double" => 2,
                "text" => 1 + (Max + 3) / 4,
                "list" => 1 + Max * Element!.Slots,
                "map" => Max * (1 + Element!.Slots),
                _ => 1,
            };
            for (int i = 0; Kind == "record" && i < Max; i++)
            {
                string name = words.Dequeue();
                words.Dequeue(); // The role concerns only the game.
                Members.Add((name, new Shape(words), Slots));
                Slots += Members[i].Shape.Slots;
            }
        }

        internal string Kind { get; }

        internal int Min { get; }

        internal int Max { get; }

        internal int Slots { get; }

        /// <summary>Of a list or a map.</summary>
        internal Shape? Element { get; }

        /// <summary>The constants of an enum.</summary>
        internal List<string> Names { get; }

        internal List<(string Name, Shape Shape, int Offset)> Members { get; } = new();

        internal static Shape Parse(string text) => new(new Queue<string>(text.Split(' ')));

        /// <summary>Returns the index of a field, or -1.</summary>
        internal int IndexOf(string name)
        {
            int index = Members.Count - 1;
            while (index >= 0 && Members[index].Name != name)
            {
                index--;
            }
            return index;
        }

        /// <summary>Returns the first slot of an element. In a map, the slot before has its id plus one.</summary>
        internal int SlotOf(int at, int index) => at + 1 + index * (Element!.Slots + (Kind == "map" ? 1 : 0));

        /// <summary>Describes the first thing that this shape has and the game lacks; null if there is none.</summary>
        internal string? Mismatch(Shape? actual, string path)
        {
            if (actual?.Kind != Kind)
            {
                return $"{path} is {actual?.Kind ?? "missing"} in the game, but {Kind} in this client";
            }
            string? lacking = Names.Find(name => !actual.Names.Contains(name));
            return lacking != null ? $"{path} has no constant {lacking} in the game" :
                Element != null ? Element.Mismatch(actual.Element, path) :
                Members.Select(member => member.Shape.Mismatch(
                    actual.Members.Find(it => it.Name == member.Name).Shape, $"{path}.{member.Name}".TrimStart('.')))
                    .FirstOrDefault(difference => difference != null);
        }

        private static int NumberOf(Queue<string> words) => int.Parse(words.Dequeue(), CultureInfo.InvariantCulture);
    }
}
