using System;
using System.Buffers.Binary;
using System.Linq;

namespace Muster.Protocol
{
    /// <summary>The bytes of one message, which are appended or taken from front to back.</summary>
    internal sealed class Frame
    {
        private byte[] _bytes;
        private int _position;

        internal Frame(byte[] bytes) => _bytes = bytes;

        /// <summary>Returns an empty span for bytes after the end.</summary>
        internal Span<byte> Slice(int at, int length) =>
            at + length <= _bytes.Length ? _bytes.AsSpan(at, length) : Span<byte>.Empty;

        /// <summary>Skips some bytes, and returns the position of the first.</summary>
        internal int Take(int length) => (_position += length) - length;

        internal int TakeShort()
        {
            Span<byte> bytes = Slice(Take(2), 2);
            return bytes.IsEmpty ? 0 : BinaryPrimitives.ReadUInt16LittleEndian(bytes);
        }

        /// <summary>Adds zeros, and returns the position of the first.</summary>
        internal int Append(int length)
        {
            if (_position + length > _bytes.Length)
            {
                Array.Resize(ref _bytes, 64 + 2 * (_position + length));
            }
            return Take(length);
        }

        internal void PutShort(int value) =>
            BinaryPrimitives.WriteUInt16LittleEndian(Slice(Append(2), 2), (ushort)value);

        internal byte[] ToArray() => Slice(0, _position).ToArray();
    }
}
