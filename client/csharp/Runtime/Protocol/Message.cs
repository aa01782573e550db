using System;
using System.Linq;

namespace Muster.Protocol
{
    /// <summary>A block of SBE with its groups and data: a message, or an entry of a group.</summary>
    public abstract class Entry
    {
        internal abstract int Length { get; }

        internal abstract void Write(Block block);

        internal abstract void Read(Block block);
    }

    /// <summary>
    /// A message between a player and a session node. docs/reference/protocol.md describes its fields.
    /// </summary>
    public abstract class Message : Entry
    {
        private const int HeaderBytes = 8;

        internal long RequestSeq { get; set; }

        internal long EventSeq { get; set; }

        /// <summary>The id of a call or of a query.</summary>
        internal long CallId { get; set; }

        internal int Attempt { get; set; }

        internal abstract int TemplateId { get; }

        /// <summary>Throws an <see cref="ArgumentException"/> that names a value beyond its limit.</summary>
        internal byte[] Encode()
        {
            var frame = new Frame(Array.Empty<byte>());
            frame.PutShort(Length);
            frame.PutShort(TemplateId);
            frame.PutShort(Schema.Id);
            frame.PutShort(Schema.Version);
            Write(new Block(frame, frame.Append(Length), Length));
            return frame.ToArray();
        }

        /// <summary>
        /// Returns null for a message of a later version. Fields that an earlier version lacks are zero.
        /// </summary>
        internal static Message? Decode(byte[] bytes)
        {
            var frame = new Frame(bytes);
            int length = frame.TakeShort();
            Message? message = Schema.Create(frame.TakeShort());
            frame.Take(HeaderBytes - 4);
            message?.Read(new Block(frame, frame.Take(length), length));
            return message;
        }
    }
}
