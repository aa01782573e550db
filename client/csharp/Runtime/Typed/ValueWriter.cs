using System;
using System.Collections.Generic;
using System.Text;

namespace Muster.Typed
{
    /// <summary>
    /// A value in the slots of an input, for the code that <c>muster generate</c> writes. A value outside the limits
    /// that the game declares throws an <see cref="ArgumentException"/>.
    /// </summary>
    public readonly struct ValueWriter
    {
        private readonly Shape _shape;
        private readonly int[] _slots;
        private readonly int _at;
        private readonly string _name;

        internal ValueWriter(Shape shape, int[] slots, int at, string name) =>
            (_shape, _slots, _at, _name) = (shape, slots, at, name);

        public ValueWriter this[string field] => MemberAt(_shape.IndexOf(field));

        public void Put(bool value) => _slots[_at] = value ? 1 : 0;

        public void Put(int value) => _slots[_at] = InRange(value) ? value : throw Misfit(value);

        public void Put(float value) =>
            _slots[_at] = InRange(value) ? BitConverter.SingleToInt32Bits(value) : throw Misfit(value);

        public void Put(long value) => (_slots[_at], _slots[_at + 1]) = ((int)value, (int)(value >> 32));

        public void Put(double value) => Put(double.IsFinite(value) ? BitConverter.DoubleToInt64Bits(value) :
            throw new ArgumentException($"{_name} must be finite"));

        public void Put(string text)
        {
            byte[] bytes = Encoding.UTF8.GetBytes(text);
            Put(bytes.Length);
            for (int i = 0; i < bytes.Length; i++)
            {
                _slots[_at + 1 + i / 4] |= bytes[i] << 8 * i;
            }
        }

        public void PutConstant(string[] names, int index) => _slots[_at] = index >= 0 && index < names.Length ?
            _shape.Names.IndexOf(names[index]) : throw new ArgumentException($"{_name} has no constant {index}");

        public void Put(IWritable record)
        {
            PutStandard();
            record.Write(this);
        }

        public void Put<T>(IReadOnlyList<T> list, Action<ValueWriter, T> write)
        {
            Put(list.Count);
            for (int i = 0; i < list.Count; i++)
            {
                write(new ValueWriter(_shape.Element!, _slots, _shape.SlotOf(_at, i), _name), list[i]);
            }
        }

        /// <summary>
        /// Writes the valid value nearest to zero, which stays in the fields that the game has added.
        /// </summary>
        private void PutStandard()
        {
            int number = Math.Max(_shape.Min, Math.Min(0, _shape.Max));
            if (_shape.Kind is "int" or "float")
            {
                _slots[_at] = _shape.Kind == "int" ? number : BitConverter.SingleToInt32Bits(number);
            }
            for (int i = 0; i < _shape.Members.Count; i++)
            {
                MemberAt(i).PutStandard();
            }
        }

        private ValueWriter MemberAt(int index)
        {
            (string name, Shape shape, int offset) = _shape.Members[index];
            return shape.Zeros == null ? new ValueWriter(shape, _slots, _at + offset, name) :
                new ValueWriter(shape.Element!, new int[shape.Element!.Slots], 0, name);
        }

        private bool InRange(double value) => value >= _shape.Min && value <= _shape.Max;

        private ArgumentException Misfit(double value) => new($"{_name} is limited to {_shape.Min} to {_shape.Max}" +
            (_shape.Kind == "text" ? " bytes" : _shape.Kind == "list" ? " elements" : "") + $", not {value}");
    }

    /// <summary>An input, or a record in it.</summary>
    public interface IWritable
    {
        void Write(ValueWriter writer);
    }

    /// <summary>An input of the game with the state <typeparamref name="TState"/>.</summary>
    public interface IInput<TState> : IWritable
    {
        string Name { get; }
    }
}
