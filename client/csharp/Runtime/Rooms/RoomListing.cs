using System.Collections.Generic;
using System.Linq;
using System.Text;
using Muster.Protocol;

namespace Muster
{
    /// <summary>A room in a list.</summary>
    public sealed class RoomListing
    {
        private readonly ListedRoom _room;

        internal RoomListing(byte[] message) => _room = (ListedRoom)Message.Decode(message)!;

        public long Id => _room.InstanceId;

        public int SeatsTaken => _room.SeatsTaken;

        public int SeatsMax => _room.SeatsMax;

        public int Spectators => _room.Spectators;

        public int SpectatorsMax => _room.SpectatorsMax;

        public bool IsLocked => _room.IsLocked;

        public bool IsMatched => _room.IsMatched;

        public IReadOnlyDictionary<string, string> Words =>
            _room.Attributes.Where(it => it.Kind == AttributeKind.Keyword)
            .ToDictionary(it => it.Name, it => Keyword.WordOf(it.Value));

        public IReadOnlyDictionary<string, long> Integers =>
            _room.Attributes.Where(it => it.Kind == AttributeKind.Integer).ToDictionary(it => it.Name, it => it.Value);

        public IReadOnlyList<string> Tags => _room.Tags.ConvertAll(tag => tag.Name);

        public string Label => Encoding.UTF8.GetString(_room.Label);

        public byte[] LabelBytes => _room.Label;

        /// <summary>Empty in a cluster without regions.</summary>
        public string Region => _room.Region;
    }
}
