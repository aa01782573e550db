using System;
using System.Collections;
using System.Collections.Generic;

namespace Muster.Typed
{
    /// <summary>A list that shares its unchanged chunks with the list from which it was made.</summary>
    internal sealed class Chunks<T> : IReadOnlyList<T>
    {
        internal const int Size = 32;

        /// <summary>A chunk is null while all its elements are default.</summary>
        private readonly T[]?[] _chunks;

        /// <summary>The chunks that must be copied before a change.</summary>
        private readonly T[]?[] _shared;

        internal Chunks(Chunks<T>? earlier, int count)
        {
            Count = count;
            _shared = earlier?._chunks ?? Array.Empty<T[]?>();
            _chunks = new T[]?[(count + Size - 1) / Size];
            Array.Copy(_shared, _chunks, Math.Min(_shared.Length, _chunks.Length));
        }

        public int Count { get; }

        public T this[int index] => index < 0 || index >= Count ? throw new ArgumentOutOfRangeException(nameof(index)) :
            _chunks[index / Size] is T[] chunk ? chunk[index % Size] : default!;

        /// <summary>To be called only before the list is passed on.</summary>
        internal void Set(int index, T value)
        {
            int number = index / Size;
            T[]? chunk = _chunks[number];
            if (chunk == null || number < _shared.Length && chunk == _shared[number])
            {
                _chunks[number] = chunk = (T[]?)chunk?.Clone() ?? new T[Size];
            }
            chunk[index % Size] = value;
        }

        /// <summary>True if a list of the same length has the same chunk at an index.</summary>
        internal bool Shares(Chunks<T> other, int index) => _chunks[index / Size] == other._chunks[index / Size];

        public IEnumerator<T> GetEnumerator()
        {
            for (int i = 0; i < Count; i++)
            {
                yield return this[i];
            }
        }

        IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
    }
}
