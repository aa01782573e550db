using System;
using System.Collections.Generic;
using System.Globalization;
using System.IO;
using System.Net.Security;
using System.Threading;
using System.Threading.Tasks;

namespace Muster.Driver
{
    /// <summary>Executes the commands of the runner of conversations: client/conversations/run csharp</summary>
    internal static class ConversationDriver
    {
        private const int StartMs = 1_000_000;
        private const string Features = "nearer banReason stateAfterGap";

        private static readonly List<ScriptedTransport> Sockets = new();

        internal static void Main()
        {
            double nowMs = StartMs;
            var application = new ConversationVerbs();
            Loop.Clock = () => nowMs;
            Transport.Open = (url, _) => new ScriptedTransport(url);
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
                    case "opened": Sockets[NumberOf(words[1])].OnOpened(); break;
                    case "closed": Sockets[NumberOf(words[1])].OnClosed(); break;
                    case "receive":
                        Sockets[NumberOf(words[1])].Incoming.Enqueue((Convert.FromHexString(words[2]), nowMs));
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

        /// <summary>A socket whose other end is the runner. It has no tasks that read and write.</summary>
        private sealed class ScriptedTransport : Transport
        {
            private readonly int _id = Sockets.Count;
            private readonly List<byte[]> _early = new();
            private bool _isOpened;
            private Exception? _cause;

            internal ScriptedTransport(Uri url)
            {
                Sockets.Add(this);
                Console.WriteLine($"connect {_id} {url.Port}");
            }

            internal override bool WasOpened => _isOpened;

            internal override Exception? Failure => _cause;

            internal void OnOpened()
            {
                _isOpened = true;
                _early.ForEach(Send);
            }

            internal void OnClosed() => _cause = new EndOfStreamException();

            internal override void Send(byte[] message)
            {
                if (_isOpened)
                {
                    Console.WriteLine($"send {_id} {Convert.ToHexString(message)}");
                }
                else
                {
                    _early.Add(message);
                }
            }

            public override void Dispose()
            {
                Console.WriteLine($"close {_id}");
                base.Dispose();
            }

            protected override Task ConnectAsync(
                Uri url, RemoteCertificateValidationCallback? validate, CancellationToken end) =>
                throw new NotSupportedException();

            protected override Task<byte[]> ReadAsync(CancellationToken end) => throw new NotSupportedException();

            protected override Task WriteAsync(byte[] message, CancellationToken end) =>
                throw new NotSupportedException();
        }
    }
}
