using System;
using System.Collections.Generic;
using System.Text;

namespace Muster.Typed
{
    /// <summary>
    /// A value in the slots of a state or an event, for the code that <c>muster generate</c> writes. Fields are found
    /// by name, so a game may add some. An object whose slots have not changed is not read again.
    /// </summary>
    public readonly struct ValueReader
    {
        private readonly Shape _shape;
        private readonly int[] _slots;
        private readonly int[]? _earlierSlots;
        private readonly int _at;

        internal ValueReader(Shape shape, int[] slots, int[]? earlierSlots, int at) =>
            (_shape, _slots, _earlierSlots, _at) = (shape, slots, earlierSlots, at);

        private bool IsUnchanged => _earlierSlots != null &&
            _slots.AsSpan(_at, _shape.Slots).SequenceEqual(_earlierSlots.AsSpan(_at, _shape.Slots));

        public ValueReader this[string field]
        {
            get
            {
                (_, Shape shape, int offset) = _shape.Members[_shape.IndexOf(field)];
                return new ValueReader(shape, _slots, _earlierSlots, _at + offset);
            }
        }

        public bool AsBool() => _slots[_at] != 0;

        public int AsInt() => _slots[_at];

        public float AsFloat() => BitConverter.Int32BitsToSingle(_slots[_at]);

        public long AsLong() => (uint)_slots[_at] | (long)_slots[_at + 1] << 32;

        public double AsDouble() => BitConverter.Int64BitsToDouble(AsLong());

        public string AsText(string? earlier)
        {
            if (earlier != null && IsUnchanged)
            {
                return earlier;
            }
            byte[] bytes = new byte[_slots[_at]];
            for (int i = 0; i < bytes.Length; i++)
            {
                bytes[i] = (byte)(_slots[_at + 1 + i / 4] >> 8 * i);
            }
            return Encoding.UTF8.GetString(bytes);
        }

        /// <summary>Returns the index of the constant among some names; -1 for one that the game has added.</summary>
        public int AsConstant(string[] names) => Array.IndexOf(names, _shape.Names[_slots[_at]]);

        public T AsRecord<T>(T? earlier, Func<ValueReader, T?, T> read) where T : class =>
            earlier != null && IsUnchanged ? earlier : read(this, earlier);

        public IReadOnlyList<T> AsList<T>(IReadOnlyList<T>? earlier, Func<ValueReader, T?, T> read)
        {
            if (earlier != null && IsUnchanged)
            {
                return earlier;
            }
            var list = new T[_slots[_at]];
            for (int i = 0; i < list.Length; i++)
            {
                list[i] = read(ElementAt(_shape.SlotOf(_at, i)), i < earlier?.Count ? earlier[i] : default);
            }
            return list;
        }

        public IReadOnlyDictionary<int, T> AsMap<T>(IReadOnlyDictionary<int, T>? earlier, Func<ValueReader, T?, T> read)
        {
            if (earlier != null && IsUnchanged)
            {
                return earlier;
            }
            var map = new Dictionary<int, T>();
            for (int i = 0; i < _shape.Max; i++)
            {
                int slot = _shape.SlotOf(_at, i);
                int id = _slots[slot - 1] - 1;
                if (id >= 0)
                {
                    bool isSame = earlier != null && _earlierSlots?[slot - 1] == id + 1;
                    map[id] = read(ElementAt(slot), isSame ? earlier![id] : default);
                }
            }
            return map;
        }

        private ValueReader ElementAt(int slot) => new(_shape.Element!, _slots, _earlierSlots, slot);
    }
}
