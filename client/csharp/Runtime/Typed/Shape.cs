using System.Collections.Generic;
using System.Globalization;
using System.Linq;
using System.Text;

namespace Muster.Typed
{
    /// <summary>
    /// The type of a value of a typed game. docs/reference/typed-wire.md describes its text and its slots.
    /// </summary>
    internal sealed class Shape
    {
        private readonly Dictionary<string, int> _indexes = new();

        /// <summary>The names of the fields that no client sees.</summary>
        private readonly HashSet<string> _secrets = new();

        /// <summary>Creates a field without slots, which only the types of the client have.</summary>
        private Shape(Shape element) =>
            (Kind, Element, Names, Zeros) = ("blank", element, new List<string>(), new Slots(element.Slots));

        private Shape(string kind, Queue<string> words, Dictionary<string, Shape> types)
        {
            Kind = kind;
            Min = Kind is "int" or "float" ? NumberOf(words) : 0;
            Max = Kind is "bool" or "long" or "double" or "optional" or "hidden" ? 1 : NumberOf(words);
            Element = Kind is "list" or "dict" or "optional" or "hidden" or "map" or "entities" ?
                Next(words, types) : null;
            Names = Enumerable.Range(0, Kind == "enum" ? Max : 0).Select(_ => words.Dequeue()).ToList();
            Stride = (Element?.Slots ?? 0) + (Kind == "map" ? 1 : Kind == "entities" ? 2 : 0);
            Slots = Kind switch
            {
                "record" or "union" => 0,
                "long" or "double" => 2,
                "text" => 1 + (Max + 3) / 4,
                "map" or "entities" => Max * Stride,
                _ => 1 + Max * Stride,
            };
            for (int i = 0; Kind is "record" or "union" && i < Max; i++)
            {
                (string name, string role, Shape shape) = (words.Dequeue(), words.Dequeue(), Next(words, types));
                if (role == "nobody")
                {
                    _secrets.Add(name);
                }
                _indexes[name] = i;
                Members.Add((name, shape, Slots));
                Slots += shape.Slots;
            }
        }

        internal string Kind { get; }

        internal int Min { get; }

        internal int Max { get; }

        internal int Slots { get; }

        /// <summary>The number of slots from one element to the next.</summary>
        internal int Stride { get; }

        /// <summary>Of a list, a map, or a value that may be absent.</summary>
        internal Shape? Element { get; }

        /// <summary>The value of a field that only the types of the client have; otherwise null.</summary>
        internal Slots? Zeros { get; }

        /// <summary>The constants of an enum.</summary>
        internal List<string> Names { get; }

        internal List<(string Name, Shape Shape, int Offset)> Members { get; } = new();

        /// <summary>The shape of a hidden field when it is shown; otherwise this shape.</summary>
        private Shape Shown => Kind == "hidden" ? Element! : this;

        internal static Shape Parse(string text)
        {
            var words = new Queue<string>(text.Split(' '));
            var types = new Dictionary<string, Shape>();
            while (words.Peek() == "type")
            {
                words.Dequeue();
                types.Add(words.Dequeue(), Next(words, types));
            }
            return Next(words, types);
        }

        /// <summary>Returns the number by which a client announces a shape: the low 40 bits of its FNV-1a.</summary>
        internal static long HashOf(string text) => Encoding.UTF8.GetBytes(text).Aggregate(
            0xE4_8422_2325L, (hash, next) => unchecked((hash ^ next) * 0x100_0000_01B3L) & 0xFF_FFFF_FFFFL);

        /// <summary>Returns the index of a field, or -1.</summary>
        internal int IndexOf(string name) => _indexes.TryGetValue(name, out int index) ? index : -1;

        /// <summary>Returns the first slot of an element. In a map, the slot before has its id plus one.</summary>
        internal int SlotOf(int at, int index) => at + 1 + index * Stride;

        /// <summary>
        /// Describes the first thing that this shape has and the game lacks; null if there is none. Types of format 1
        /// also fit a game that has changed to format 2.
        /// </summary>
        internal string? Mismatch(Shape? actual, string path)
        {
            if (Kind == "hidden")
            {
                return Shown.Mismatch(actual, path);
            }
            actual = actual?.Shown;
            if (actual == null || actual.Kind.Replace("entities", "map") != Kind.Replace("entities", "map"))
            {
                return $"{path} is {actual?.Kind ?? "missing"} in the game, but {Kind} in this client";
            }
            string? lacking = Names.Find(name => !actual.Names.Contains(name));
            return lacking != null ? $"{path} has no constant {lacking} in the game" :
                Element != null ? Element.Mismatch(actual.Element, path) :
                Members.Select(member => Mismatch(member.Name, member.Shape, actual, path))
                    .FirstOrDefault(difference => difference != null);
        }

        /// <summary>
        /// Types of format 1 declare a field that no client sees. If the game lacks that field, it reads as zero.
        /// </summary>
        private string? Mismatch(string field, Shape shape, Shape actual, string path)
        {
            int index = actual.IndexOf(field);
            string? difference =
                shape.Mismatch(index < 0 ? null : actual.Members[index].Shape, $"{path}.{field}".TrimStart('.'));
            if (difference != null && _secrets.Contains(field) && shape.Kind != "hidden")
            {
                actual._indexes[field] = actual.Members.Count;
                actual.Members.Add((field, new Shape(shape), 0));
            }
            return _secrets.Contains(field) ? null : difference;
        }

        private static Shape Next(Queue<string> words, Dictionary<string, Shape> types)
        {
            string kind = words.Dequeue();
            return kind == "use" ? types[words.Dequeue()] : new Shape(kind, words, types);
        }

        private static int NumberOf(Queue<string> words) => int.Parse(words.Dequeue(), CultureInfo.InvariantCulture);
    }
}
