using System.Collections.Generic;

namespace Muster.Typed
{
    /// <summary>Reads and writes varints and runs of slots, as docs/reference/typed-wire.md describes them.</summary>
    internal sealed class Runs
    {
        private const int RunMax = 127;

        private readonly byte[] _bytes;
        private int _at;

        internal Runs(byte[] bytes, int at) => (_bytes, _at) = (bytes, at);

        internal int TakeByte() => _at < _bytes.Length ? _bytes[_at++] : 0;

        internal int TakeVarint()
        {
            int value = 0;
            for (int shift = 0, next = 0x80; next >= 0x80; shift += 7)
            {
                next = TakeByte();
                value |= (next & 0x7F) << shift;
            }
            return value;
        }

        /// <summary>Returns the number in a run without slots, which is the tick of an event; otherwise 0.</summary>
        internal int TakeAll(Slots? slots)
        {
            for (int slot = 0; _at < _bytes.Length;)
            {
                (int skip, int count) = (TakeVarint(), TakeByte());
                if (count == 0)
                {
                    return skip;
                }
                for (slot += skip; count > 0; count--, slot++)
                {
                    uint zigzag = (uint)TakeVarint();
                    slots?.Set(slot, (int)(zigzag >> 1) ^ -(int)(zigzag & 1));
                }
            }
            return 0;
        }

        internal static void PutVarint(List<byte> bytes, int value)
        {
            uint rest = (uint)value;
            for (; rest >= 0x80; rest >>= 7)
            {
                bytes.Add((byte)(rest | 0x80));
            }
            bytes.Add((byte)rest);
        }

        internal static void PutAll(List<byte> bytes, int[] slots)
        {
            for (int slot = 0, next = 0, countAt = -1; slot < slots.Length; slot++)
            {
                if (slots[slot] == 0)
                {
                    continue;
                }
                if (countAt < 0 || slot != next || bytes[countAt] == RunMax)
                {
                    PutVarint(bytes, slot - next);
                    countAt = bytes.Count;
                    bytes.Add(0);
                }
                bytes[countAt]++;
                PutVarint(bytes, slots[slot] << 1 ^ slots[slot] >> 31);
                next = slot + 1;
            }
        }
    }
}
