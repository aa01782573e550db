using System;

namespace Muster.Typed
{
    /// <summary>
    /// Finds out which entities a function looks up. A life has the birth of an entity, and below it its jumps.
    /// </summary>
    internal static class Lives
    {
        private const int JumpBits = 4;

        [ThreadStatic]
        private static (long Births, long All) _hashes;

        internal static bool IsSameBirth(int life, int other) => life >> JumpBits == other >> JumpBits;

        internal static void Note(int life) =>
            _hashes = (_hashes.Births * int.MaxValue + (life >> JumpBits), _hashes.All * int.MaxValue + life);

        /// <summary>Returns the result of a function, and hashes of the births and the lives that it has met.</summary>
        internal static (float? Value, long Births, long All) Trace<TState>(Func<TState, float?> select, TState state)
        {
            _hashes = default;
            return (select(state), _hashes.Births, _hashes.All);
        }
    }
}
