using System;
using System.Collections.Generic;
using System.Linq;
using System.Text;

namespace Muster.Protocol
{
    /// <summary>The fixed fields of an entry by their offsets, and then its groups and data in their order.</summary>
    internal readonly struct Block
    {
        private readonly Frame _frame;
        private readonly int _start;
        private readonly int _length;

        internal Block(Frame frame, int start, int length) => (_frame, _start, _length) = (frame, start, length);

        internal long Number(int offset, int bytes)
        {
            Span<byte> field = Field(offset, bytes);
            long number = 0;
            for (int i = 0; i < field.Length; i++)
            {
                number |= (long)field[i] << 8 * i;
            }
            return number;
        }

        internal double Double(int offset, int bytes) => BitConverter.Int64BitsToDouble(Number(offset, bytes));

        internal string Word(int offset, int bytes) => Keyword.WordOf(Number(offset, bytes));

        internal string Chars(int offset, int bytes) => Encoding.UTF8.GetString(Field(offset, bytes)).TrimEnd('\0');

        internal void Group<T>(List<T> entries, Func<T> create) where T : Entry
        {
            int length = _frame.TakeShort();
            for (int left = _frame.TakeShort(); left > 0; left--)
            {
                T entry = create();
                entry.Read(new Block(_frame, _frame.Take(length), length));
                entries.Add(entry);
            }
        }

        internal byte[] Data()
        {
            int length = _frame.TakeShort();
            return _frame.Slice(_frame.Take(length), length).ToArray();
        }

        internal string Text() => Encoding.UTF8.GetString(Data());

        internal void PutNumber(int offset, int bytes, long value)
        {
            if (bytes < sizeof(int))
            {
                Within(value, (1 << 8 * bytes) - 1, "a number");
            }
            Span<byte> field = Field(offset, bytes);
            for (int i = 0; i < field.Length; i++)
            {
                field[i] = (byte)(value >> 8 * i);
            }
        }

        internal void PutDouble(int offset, int bytes, double value) =>
            PutNumber(offset, bytes, BitConverter.DoubleToInt64Bits(value));

        internal void PutWord(int offset, int bytes, string word) => PutNumber(offset, bytes, Keyword.Of(word));

        internal void PutChars(int offset, int bytes, string text)
        {
            Within(Encoding.UTF8.GetByteCount(text), bytes, "the name " + text);
            Encoding.UTF8.GetBytes(text, Field(offset, bytes));
        }

        /// <summary>Appends a group. The entry <paramref name="empty"/> gives the length of each block.</summary>
        internal void PutGroup<T>(List<T> entries, int entriesMax, T empty, string name) where T : Entry
        {
            _frame.PutShort(empty.Length);
            _frame.PutShort(Within(entries.Count, entriesMax, name));
            foreach (T entry in entries)
            {
                entry.Write(new Block(_frame, _frame.Append(entry.Length), entry.Length));
            }
        }

        internal void PutData(byte[] data, int bytesMax, string name)
        {
            _frame.PutShort(Within(data.Length, bytesMax, name));
            data.CopyTo(_frame.Slice(_frame.Append(data.Length), data.Length));
        }

        internal void PutData(string text, int bytesMax, string name) =>
            PutData(Encoding.UTF8.GetBytes(text), bytesMax, name);

        private Span<byte> Field(int offset, int bytes) =>
            offset + bytes <= _length ? _frame.Slice(_start + offset, bytes) : Span<byte>.Empty;

        private static int Within(long size, int max, string name) =>
            size >= 0 && size <= max ? (int)size :
                throw new ArgumentException($"{name} is limited to {max}, not {size}");
    }
}
