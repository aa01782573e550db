using System;
using System.Collections.Generic;
using System.Globalization;
using System.IO;

namespace Muster.Driver
{
    /// <summary>Executes the commands of the runner of conversations: client/conversations/run csharp</summary>
    internal static class ConversationDriver
    {
        private const int StartMs = 1_000_000;
        private const string Features = "nearer nearest banReason stateAfterGap";

        private static readonly List<ScriptedTransport> Sockets = new();

        internal static void Main()
        {
            double nowMs = StartMs;
            var application = new ConversationVerbs();
            Loop.Clock = () => nowMs;
            while (Console.ReadLine()?.Split(' ', 3) is string[] words)
            {
                switch (words[0])
                {
                    case "features": Console.WriteLine($"features {Features} {application.Names}"); break;
                    case "start":
                        Connection.Seed = NumberOf(words[1]);
                        (nowMs, application) = (StartMs, new ConversationVerbs());
                        break;
                    case "advance": nowMs += NumberOf(words[1]); break;
                    case "opened": Sockets[NumberOf(words[1])].IsOpen = true; break;
                    case "closed": Sockets[NumberOf(words[1])].HasEnded = true; break;
                    case "receive":
                        Sockets[NumberOf(words[1])].Incoming.Enqueue(Convert.FromHexString(words[2]));
                        break;
                    case "app": application.Execute(words[1], words.Length > 2 ? words[2] : ""); break;
                }
                application.Poll();
                Console.WriteLine("done");
            }
        }

        internal static int NumberOf(string text) => int.Parse(text, CultureInfo.InvariantCulture);

        /// <summary>Closes all sockets, as the end of a process does.</summary>
        internal static void CloseSockets() => Sockets.ForEach(socket => socket.Dispose());

        /// <summary>A socket whose other end is the runner.</summary>
        internal sealed class ScriptedTransport : ITransport
        {
            private readonly int _id = Sockets.Count;

            internal ScriptedTransport(Uri url)
            {
                Sockets.Add(this);
                Console.WriteLine($"connect {_id} {url.Port}");
            }

            public bool IsOpen { get; set; }

            internal bool HasEnded { get; set; }

            internal Queue<byte[]> Incoming { get; } = new();

            public void Send(byte[] message) => Console.WriteLine($"send {_id} {Convert.ToHexString(message)}");

            public byte[]? Receive() =>
                Incoming.TryDequeue(out byte[]? message) || !HasEnded ? message : throw new EndOfStreamException();

            public void Dispose() => Console.WriteLine($"close {_id}");
        }
    }
}
