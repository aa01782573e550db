using System;
using System.IO;
using System.Linq;
using System.Net.Security;
using System.Net.WebSockets;
using System.Threading;
using System.Threading.Tasks;

namespace Muster
{
    /// <summary>WebSocket, with or without TLS. Each binary message is one message of the protocol.</summary>
    internal sealed class WebSocketTransport : Transport
    {
        private readonly ClientWebSocket _socket = new();
        private byte[] _buffer = new byte[8192];

        public override void Dispose()
        {
            base.Dispose();
            _socket.Dispose();
        }

        protected override Task ConnectAsync(
            Uri url, RemoteCertificateValidationCallback? validate, CancellationToken end)
        {
            _socket.Options.KeepAliveInterval = TimeSpan.Zero;
            if (validate != null)
            {
                _socket.Options.RemoteCertificateValidationCallback = validate;
            }
            return _socket.ConnectAsync(url, end);
        }

        protected override async Task<byte[]> ReadAsync(CancellationToken end)
        {
            for (int length = 0; length < MessageBytesMax;)
            {
                Array.Resize(ref _buffer, length < _buffer.Length ? _buffer.Length : 2 * length);
                ValueWebSocketReceiveResult part = await _socket.ReceiveAsync(_buffer.AsMemory(length), end);
                length += part.Count;
                if (part.MessageType == WebSocketMessageType.Close)
                {
                    throw new EndOfStreamException("the node has closed the connection");
                }
                if (part.EndOfMessage)
                {
                    return _buffer.AsSpan(0, length).ToArray();
                }
            }
            throw new IOException("the server is no session node");
        }

        protected override Task WriteAsync(byte[] message, CancellationToken end) =>
            _socket.SendAsync(new ArraySegment<byte>(message), WebSocketMessageType.Binary, true, end);
    }
}
