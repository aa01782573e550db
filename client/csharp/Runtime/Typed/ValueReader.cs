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
        /// <summary>Up to this length a list is a plain array.</summary>
        private const int ArrayMax = 64;

        private readonly Shape _shape;
        private readonly Slots _slots;
        private readonly int _at;

        /// <summary>True if the earlier value was not read from these slots.</summary>
        private readonly bool _isFresh;

        internal ValueReader(Shape shape, Slots slots, int at, bool isFresh = false) =>
            (_shape, _slots, _at, _isFresh) = (shape, slots, at, isFresh);

        /// <summary>True if an optional value is absent.</summary>
        public bool IsNull => AsInt() == 0;

        /// <summary>The optional value that is present.</summary>
        public ValueReader Value => new(_shape.Element!, _slots, _at + 1, _isFresh);

        /// <summary>The name of the class of a union.</summary>
        public string VariantName => Chosen.Name;

        /// <summary>The fields of the class of a union.</summary>
        public ValueReader Variant => new(Chosen.Shape.Element!, _slots, _at + Chosen.Offset + 1, _isFresh);

        private (string Name, Shape Shape, int Offset) Chosen
        {
            get
            {
                int index = _shape.Members.Count - 1;
                while (index > 0 && _slots.Values[_at + _shape.Members[index].Offset] == 0)
                {
                    index--;
                }
                return _shape.Members[index];
            }
        }

        private bool IsUnchanged => !_isFresh && !_slots.IsChanged(_at, _shape.Slots);

        /// <summary>A hidden field reads as zero, false or nothing.</summary>
        public ValueReader this[string field]
        {
            get
            {
                (_, Shape shape, int offset) = _shape.Members[_shape.IndexOf(field)];
                return shape.Zeros != null ? new ValueReader(shape.Element!, shape.Zeros, 0) :
                    shape.Kind != "hidden" ? new ValueReader(shape, _slots, _at + offset) :
                    IsHidden(field) ? new ValueReader(shape.Element!, new Slots(shape.Slots), 0, true) :
                    new ValueReader(shape.Element!, _slots, _at + offset + 1, _slots.IsChanged(_at + offset, 1));
            }
        }

        /// <summary>True if the game does not show a field to this client.</summary>
        public bool IsHidden(string field)
        {
            (_, Shape shape, int offset) = _shape.Members[_shape.IndexOf(field)];
            return shape.Kind == "hidden" && _slots.Values[_at + offset] == 0;
        }

        public bool AsBool() => AsInt() != 0;

        public int AsInt() => _slots.Values[_at];

        public float AsFloat() => BitConverter.Int32BitsToSingle(AsInt());

        public long AsLong() => (uint)AsInt() | (long)_slots.Values[_at + 1] << 32;

        public double AsDouble() => BitConverter.Int64BitsToDouble(AsLong());

        public string AsText(string? earlier)
        {
            if (earlier != null && IsUnchanged)
            {
                return earlier;
            }
            byte[] bytes = new byte[AsInt()];
            for (int i = 0; i < bytes.Length; i++)
            {
                bytes[i] = (byte)(_slots.Values[_at + 1 + i / 4] >> 8 * i);
            }
            return Encoding.UTF8.GetString(bytes);
        }

        /// <summary>Returns the index of the constant among some names; -1 for one that the game has added.</summary>
        public int AsConstant(string[] names) => Array.IndexOf(names, _shape.Names[AsInt()]);

        public T AsRecord<T>(T? earlier, Func<ValueReader, T?, T> read) where T : class =>
            earlier != null && IsUnchanged ? earlier : read(this, _isFresh ? null : earlier);

        public IReadOnlyList<T> AsList<T>(IReadOnlyList<T>? earlier, Func<ValueReader, T?, T> read)
        {
            if (earlier != null && IsUnchanged)
            {
                return earlier;
            }
            int kept = _isFresh ? 0 : Math.Min(earlier?.Count ?? 0, AsInt());
            if (_shape.Max <= ArrayMax)
            {
                var array = new T[AsInt()];
                for (int i = 0; i < array.Length; i++)
                {
                    array[i] = read(ElementAt(i), i < kept ? earlier![i] : default);
                }
                return array;
            }
            var list = new Chunks<T>(earlier as Chunks<T>, AsInt());
            for (int i = NextToRead(_at + 1, 0, kept); i < list.Count; i = NextToRead(_at + 1, i + 1, kept))
            {
                list.Set(i, read(ElementAt(i), i < kept ? earlier![i] : default));
            }
            return list;
        }

        public IReadOnlyDictionary<int, T> AsMap<T>(IReadOnlyDictionary<int, T>? earlier, Func<ValueReader, T?, T> read)
        {
            if (earlier != null && IsUnchanged)
            {
                return earlier;
            }
            Entities<T>? known = _isFresh ? null : earlier as Entities<T>;
            var map = new Entities<T>(known, _shape.Max);
            int kept = known == null ? 0 : _shape.Max;
            for (int i = NextToRead(_at, 0, kept); i < _shape.Max; i = NextToRead(_at, i + 1, kept))
            {
                int slot = _at + i * _shape.Stride;
                int key = _slots.Values[slot];
                int life = _shape.Kind == "entities" ? _slots.Values[slot + _shape.Stride - 1] : 0;
                (int earlierKey, int earlierLife, T entity) = map.At(i);
                if (key != 0 || earlierKey != 0)
                {
                    map.Set(i, key, life, key == 0 ? default! :
                        read(ElementAt(i), key == earlierKey && life == earlierLife ? entity : default));
                }
            }
            return map;
        }

        public IReadOnlyDictionary<TKey, T> AsDictionary<TKey, T>(
            IReadOnlyDictionary<TKey, T>? earlier, Func<ValueReader, TKey> readKey, Func<ValueReader, T?, T> read)
        {
            if (earlier != null && IsUnchanged)
            {
                return earlier;
            }
            var map = new Dictionary<TKey, T>(AsInt());
            int kept = !_isFresh && earlier?.Count == _slots.EarlierAt(_at) ? earlier!.Count : 0;
            for (int i = 0; i < AsInt(); i++)
            {
                ValueReader keySlots = ElementAt(i)["key"];
                TKey key = readKey(keySlots);
                map[key] = read(ElementAt(i)["value"], i < kept && keySlots.IsUnchanged ? earlier![key] : default);
            }
            return map;
        }

        /// <summary>Skips those of the first elements that have not changed.</summary>
        private int NextToRead(int first, int index, int kept) => index >= kept ? index :
            Math.Min(kept, (_slots.NextChanged(first + index * _shape.Stride) - first) / Math.Max(1, _shape.Stride));

        private ValueReader ElementAt(int index) => new(_shape.Element!, _slots, _shape.SlotOf(_at, index));
    }
}
