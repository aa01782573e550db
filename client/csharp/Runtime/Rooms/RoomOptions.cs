using System;
using System.Collections.Generic;
using System.Linq;
using Muster.Protocol;

namespace Muster
{
    /// <summary>The properties of a new room. docs/games/rooms.md has the rules.</summary>
    public sealed class RoomOptions
    {
        /// <summary>0 for the most that the game allows.</summary>
        public int SeatsMax { get; set; }

        public bool IsUnlisted { get; set; }

        public bool HasCode { get; set; }

        /// <summary>Attributes for the game. Words and integers together are at most eight.</summary>
        public Dictionary<string, string> Words { get; } = new();

        public Dictionary<string, long> Integers { get; } = new();

        /// <summary>Up to 512 bytes for the game.</summary>
        public byte[] Parameters { get; set; } = Array.Empty<byte>();

        /// <summary>Up to 256 bytes about the player, for the game.</summary>
        public byte[] JoinData { get; set; } = Array.Empty<byte>();

        internal CreateRoom ToRequest(string game, bool joinsExisting, bool isForParty) => new()
        {
            GameType = game,
            SeatsMax = SeatsMax,
            JoinsExisting = joinsExisting,
            IsUnlisted = IsUnlisted,
            HasCode = HasCode,
            IsForParty = isForParty,
            Attributes = Words.Select(it => (it.Key, Kind: AttributeKind.Keyword, Value: Keyword.Of(it.Value)))
                .Concat(Integers.Select(it => (it.Key, Kind: AttributeKind.Integer, it.Value)))
                .Select(it =>
                    new CreateRoomAttributesEntry { Name = it.Key, Kind = it.Kind, Value = it.Value }).ToList(),
            Parameters = Parameters,
            JoinData = JoinData,
        };
    }

    /// <summary>The conditions that listed rooms meet.</summary>
    public sealed class RoomFilter
    {
        /// <summary>Lists also rooms that only spectators can enter.</summary>
        public bool IncludesFull { get; set; }

        /// <summary>1 to 100.</summary>
        public int RoomsMax { get; set; } = 100;

        /// <summary>Lists only the rooms of this region, such as <see cref="MusterClient.Region"/>.</summary>
        public string Region { get; set; } = "";

        internal List<(string Field, ConditionTest Test, long Low, long High)> Conditions { get; } = new();

        public RoomFilter WithWord(string attribute, string word) =>
            Add(attribute, ConditionTest.Equal, Keyword.Of(word), 0);

        /// <summary>Both ends are included.</summary>
        public RoomFilter WithRange(string attribute, long low, long high) =>
            Add(attribute, ConditionTest.Range, low, high);

        public RoomFilter WithTag(string tag) => Add(tag, ConditionTest.Tagged, 0, 0);

        private RoomFilter Add(string field, ConditionTest test, long low, long high)
        {
            Conditions.Add((field, test, low, high));
            return this;
        }
    }
}
