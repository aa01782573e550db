using System;
using System.Linq;

namespace Muster.Protocol
{
    /// <summary>A keyword is up to 12 characters as one number in base 40.</summary>
    internal static class Keyword
    {
        private const string Characters = "\0-.0123456789_abcdefghijklmnopqrstuvwxyz";
        private const int LengthMax = 12;
        private const ulong Base = 40;

        /// <summary>Returns the number of a word; 0 for an empty one.</summary>
        internal static long Of(string word)
        {
            if (word.Length > LengthMax || word.Any(character => Characters.IndexOf(character) <= 0))
            {
                throw new ArgumentException($"a name is 1 to 12 of a-z 0-9 - _ . and not '{word}'");
            }
            return (long)word.Aggregate(
                0UL, (number, character) => number * Base + (ulong)Characters.IndexOf(character));
        }

        internal static string WordOf(long keyword)
        {
            string word = "";
            for (ulong rest = (ulong)keyword; rest > 0; rest /= Base)
            {
                word = Characters[(int)(rest % Base)] + word;
            }
            return word;
        }
    }
}
