using System;
using System.Collections.Concurrent;
using System.Net.Security;
using System.Threading;
using System.Threading.Tasks;

namespace Muster
{
    /// <summary>
    /// One socket to a session node. It reads and writes on the thread pool, and meets the polling thread only in
    /// queues.
    /// </summary>
    internal abstract class Transport : IDisposable
    {
        /// <summary>No session node sends a longer message, so a longer one is from another kind of server.</summary>
        protected const int MessageBytesMax = 1 << 20;

        private readonly ConcurrentQueue<byte[]> _outgoing = new();
        private readonly SemaphoreSlim _hasOutgoing = new(0);
        private readonly CancellationTokenSource _closing = new();
        private volatile bool _isOpen;
        private volatile Exception? _failure;

        /// <summary>The received messages, each with the time of its arrival.</summary>
        internal ConcurrentQueue<(byte[] Bytes, double Ms)> Incoming { get; } = new();

        /// <summary>True from the end of the handshakes, also after a failure.</summary>
        internal bool WasOpened => _isOpen;

        /// <summary>Set after the last message has been added to <see cref="Incoming"/>.</summary>
        internal Exception? Failure => _failure;

        /// <summary>Begins to connect. Messages may be sent at once.</summary>
        internal static Transport Open(Uri url, RemoteCertificateValidationCallback? validate)
        {
            Transport transport = SessionNode.IsWebSocket(url) ? new WebSocketTransport() : new TcpTransport();
            _ = Task.Run(() => transport.RunAsync(url, validate));
            return transport;
        }

        internal void Send(byte[] message)
        {
            _outgoing.Enqueue(message);
            _hasOutgoing.Release();
        }

        /// <summary>
        /// Drops the socket without a closing handshake, which a session node could take for a logout.
        /// </summary>
        public virtual void Dispose() => _closing.Cancel();

        protected abstract Task ConnectAsync(
            Uri url, RemoteCertificateValidationCallback? validate, CancellationToken end);

        protected abstract Task<byte[]> ReadAsync(CancellationToken end);

        protected abstract Task WriteAsync(byte[] message, CancellationToken end);

        private async Task RunAsync(Uri url, RemoteCertificateValidationCallback? validate)
        {
            try
            {
                await ConnectAsync(url, validate, _closing.Token);
                _isOpen = true;
                _ = WriteAllAsync();
                while (true)
                {
                    Incoming.Enqueue((await ReadAsync(_closing.Token), Loop.NowMs));
                }
            }
            catch (Exception failure)
            {
                _failure = failure;
            }
        }

        private async Task WriteAllAsync()
        {
            try
            {
                while (true)
                {
                    await _hasOutgoing.WaitAsync(_closing.Token);
                    _outgoing.TryDequeue(out byte[] message);
                    await WriteAsync(message, _closing.Token);
                }
            }
            catch (Exception)
            {
                // The reader reports the end, after it has received the node's reason for it.
            }
        }
    }
}
