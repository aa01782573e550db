using System;
using Muster.Protocol;

namespace Muster
{
    /// <summary>The exception with which a task of the SDK fails. docs/protocol.md explains each code.</summary>
    public sealed class RefusalException : Exception
    {
        public RefusalException(RefusalCode code, string sentence = "")
            : base(sentence.Length > 0 ? sentence : code.ToString()) => Code = code;

        public RefusalCode Code { get; }
    }
}
