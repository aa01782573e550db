using System;
using Muster.Protocol;

namespace Muster
{
    /// <summary>
    /// The exception with which a task of the SDK fails. docs/reference/protocol.md explains each code.
    /// </summary>
    public sealed class RefusalException : Exception
    {
        /// <summary>The delay that the protocol sets after Overloaded. It also suits a server that is full.</summary>
        private const int OverloadMs = 5_000;

        public RefusalException(RefusalCode code, string sentence = "")
            : base(sentence.Length > 0 ? sentence : Schema.SentenceOf(code))
        {
            Code = code;
            UntilMs = RefusalClass.Overload(code) ? DateTimeOffset.UtcNow.ToUnixTimeMilliseconds() + OverloadMs : 0;
        }

        public RefusalCode Code { get; }

        /// <summary>The epoch time at which a ban, a mute or a delay ends; 0 if there is no end.</summary>
        public long UntilMs { get; internal set; }

        /// <summary>True if the call was sent and has no reply, so that it may have had its effect.</summary>
        public bool IsOutcomeUnknown { get; internal set; }

        internal RefusalException WithUnknownOutcome() =>
            new(Code, Message) { UntilMs = UntilMs, IsOutcomeUnknown = true };
    }
}
