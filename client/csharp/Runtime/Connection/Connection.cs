using System;
using System.Collections.Generic;
using System.Linq;
using System.Net.Security;
using System.Security.Authentication;
using Muster.Protocol;

namespace Muster
{
    /// <summary>The connection to some session node: heartbeats, the clock, and the choice of the next node.</summary>
    internal sealed class Connection
    {
        private const double WelcomeMs = 10_000;
        private const int SilentHeartbeatsMax = 3;
        private const double DoubtMs = 120_000;
        private const double RetryMinMs = 50;
        private const double RetryMaxMs = 2_000;
        private const int ClockSamples = 8;

        /// <summary>
        /// All players of a stopping node are disconnected at once, so each waits for a part of this.
        /// </summary>
        private const double StopSpreadMs = 1_000;

        /// <summary>The time to connect to a nearer node, and to wait for it without another connection.</summary>
        private const double NearerMs = 2_000;

        private readonly Session _session;
        private readonly Func<Uri, Transport> _open;
        private readonly Random _random = new(Seed ?? Guid.NewGuid().GetHashCode());
        private readonly Queue<(double RoundTripMs, double OffsetMs)> _clock = new();
        /// <summary>The addresses of the application, which may lead to new nodes if the listed are gone.</summary>
        private readonly List<SessionNode> _given;
        private Uri _url;
        private readonly bool _takesDatagrams;
        private Transport? _transport;
        private UdpLink? _udp;
        /// <summary>The connection to the node that runs the player's instance, until its Welcome.</summary>
        private (Transport Transport, Uri Url)? _nearer;
        /// <summary>When the move began, or when the first connection closed.</summary>
        private double _nearerMs;
        /// <summary>True if a Resume without a Welcome may be the reason for USER_MOVED.</summary>
        private bool _isUnsure;

        /// <summary>Attempts without a reply. A busy node may apply each, and so close a later connection.</summary>
        private int _abandoned;
        private double _abandonedMs;
        private MoveToNode? _move;
        /// <summary>The sender of the list on this connection, or 0. An address of the application has no id.</summary>
        private int _senderId;
        private bool _isRegionChosen;
        private double _connectMs = double.MaxValue;
        private double _receivedMs;
        private double _beatMs;
        private double _heartbeatMs;

        internal Connection(Session session, ClientOptions options)
        {
            _session = session;
            RemoteCertificateValidationCallback? validate = options.ValidateCertificate;
            Func<Uri, ITransport>? open = options.OpenTransport;
            _open = url => open == null ? ThreadedTransport.Open(url, validate) : new PolledTransport(open, url);
            _takesDatagrams = options.Datagrams;
            Regions = new Regions(_open, _random, options.Region);
            Nodes = _given = options.Addresses.Select(SessionNode.Parse).ToList();
            _url = Nodes.Count > 0 ? Nodes[_random.Next(Nodes.Count)].Url :
                throw new ArgumentException("a client needs the address of a session node");
        }

        /// <summary>Set by the driver of conversations, for the same pauses and nodes in each run.</summary>
        internal static int? Seed { get; set; }

        /// <summary>True from Welcome until the socket is closed.</summary>
        internal bool IsAttached { get; private set; }

        /// <summary>The attempts in a row that have not reached a Welcome.</summary>
        internal int Failures { get; private set; }

        internal List<SessionNode> Nodes { get; private set; }

        internal Regions Regions { get; }

        internal string Region =>
            Nodes.Find(node => _senderId != 0 ? node.NodeId == _senderId : node.Url == _url)?.Region ?? "";

        internal double RoundTripMs { get; private set; }

        internal TransportKind Kind => _udp?.Path.IsUp == true ? TransportKind.Udp :
            SessionNode.IsWebSocket(_url) ? TransportKind.WebSocket : TransportKind.Tcp;

        internal double Loss => _udp?.Path.Loss ?? 0;

        /// <summary>The epoch time of the session node, by the recent heartbeat with the shortest round trip.</summary>
        internal long ServerMs => _clock.Count == 0 ? DateTimeOffset.UtcNow.ToUnixTimeMilliseconds() :
            (long)(Loop.NowMs + _clock.OrderBy(sample => sample.RoundTripMs).First().OffsetMs);

        internal void Connect()
        {
            _connectMs = double.MaxValue;
            _receivedMs = Loop.NowMs;
            _transport = _open(_url);
            Enter(new CheckIn { SdkVersion = 1 });
            _session.OnConnecting();
        }

        /// <summary>Sends a message of the login, which does not wait for Welcome.</summary>
        internal void Enter(Message message)
        {
            if (_udp == null || message is PlayerHeartbeat)
            {
                _transport?.Send(message.Encode());
            }
            else
            {
                _udp.Path.Send(message.Encode(), message is Input or OutputAck);
            }
        }

        /// <summary>Sends a message, or drops it if the player is not attached.</summary>
        internal void Send(Message message)
        {
            if (IsAttached)
            {
                Enter(message);
                if (message is Input)
                {
                    _nearer?.Transport.Send(message.Encode());
                }
            }
        }

        internal void PollTransports()
        {
            _transport?.Poll();
            _nearer?.Transport.Poll();
            if (Regions.Poll() && _session.MayChangeRegion)
            {
                Approach(Regions.NearerThan(Region));
            }
        }

        /// <summary>Passes one message to the session. Returns false if none has arrived.</summary>
        internal bool ReceiveNext()
        {
            if (!_isRegionChosen && HoldsWelcome())
            {
                return false;
            }
            if (_udp != null && _udp.Path.Incoming.TryDequeue(out byte[] bytes))
            {
                Receive(bytes.Length == 0 ? null : Decode(bytes), Loop.NowMs);
                return true;
            }
            if (_transport == null || !_transport.Incoming.TryDequeue(out (byte[] Bytes, double Ms) frame))
            {
                return _udp?.ReceiveNext() == true || ReceiveFromNearer();
            }
            _receivedMs = Loop.NowMs; // Only the connection's own messages show that it works.
            Message? message = Decode(frame.Bytes);
            if (message is SessionNumbering numbering)
            {
                _udp?.Path.OnNumbering(numbering.NextSeq, numbering.LastDatagram);
            }
            else if (message is SessionHeartbeat or Closing || _udp?.Path.OnRead() != false)
            {
                Receive(message, frame.Ms);
            }
            return true;
        }

        /// <summary>A malformed message closes its connection. The next connection repeats what is missing.</summary>
        internal static Message? Decode(byte[] bytes)
        {
            try
            {
                return Message.Decode(bytes);
            }
            catch (RefusalException malformed)
            {
                return new Closing { Code = malformed.Code };
            }
        }

        /// <summary>
        /// A login does not wait for the list of nodes, so it may reach any region. Its Welcome stays in the queue
        /// during the measurement. The player then stays, or resumes in a nearer region. A player with a seat stays.
        /// </summary>
        private bool HoldsWelcome()
        {
            if (_transport == null || !_transport.Incoming.TryPeek(out (byte[] Bytes, double Ms) frame))
            {
                return true; // A Welcome that arrives right now must pass this check too.
            }
            if (Decode(frame.Bytes) is not Welcome welcome)
            {
                return false;
            }
            _isRegionChosen = welcome.InstanceId != 0 || !Regions.IsAwaited;
            if (_isRegionChosen && welcome.InstanceId == 0 && Regions.NearerThan(Region) is Uri url)
            {
                _session.Login.OnWelcome(welcome);
                _transport.Dispose();
                (_url, _senderId) = (url, 0);
                Connect();
            }
            return !_isRegionChosen;
        }

        private void Receive(Message? message, double arrivedMs)
        {
            switch (message)
            {
                case DatagramsOffered { Port: > 0 and <= ushort.MaxValue } offer
                    when _takesDatagrams && _udp == null && offer.Secret.Length == UdpLink.SecretBytes:
                    _udp = UdpLink.Accept(offer, _transport!.Send);
                    break;
                case SessionNodes list: OnNodes(list); break;
                case MoveToNode move: _move = move; break;
                case NearerNode nearer: Approach(Nodes.Find(node => node.NodeId == nearer.NodeId)?.Url); break;
                case Closing { Code: RefusalCode.UserMoved } closing when IsAttached &&
                    (_isUnsure || _abandoned > 0 && Loop.NowMs - _abandonedMs < DoubtMs):
                    (_abandoned, _isUnsure) = (_isUnsure ? _abandoned : _abandoned - 1, false);
                    OnLoss(closing.Sentence);
                    return;
                case Welcome welcome:
                    (IsAttached, Failures, _heartbeatMs, _beatMs) = (true, 0, welcome.HeartbeatMs, 0);
                    Regions.OnWelcome();
                    _transport!.KeepAlive(new PlayerHeartbeat().Encode(), (int)welcome.HeartbeatMs);
                    break;
                case SessionHeartbeat { ClientNs: > 0 } heartbeat: OnHeartbeat(heartbeat, arrivedMs); break;
            }
            if (message != null)
            {
                _session.Receive(message);
            }
        }

        internal void Poll()
        {
            _udp?.Path.Poll();
            double nowMs = Loop.NowMs;
            double silenceMaxMs = IsAttached ? SilentHeartbeatsMax * _heartbeatMs : WelcomeMs;
            if (nowMs >= _connectMs)
            {
                Connect();
            }
            else if (_nearer?.Transport is Transport nearer &&
                (nearer.Failure != null && nearer.Incoming.IsEmpty ||
                    nowMs - _nearerMs > (nearer.WasOpened && _transport != null ? WelcomeMs : NearerMs)))
            {
                GiveUpNearer();
            }
            else if (_transport?.Failure != null && _transport.Incoming.IsEmpty)
            {
                OnLoss($"{_url}: {_transport.Failure.GetBaseException().Message}",
                    _transport.WasOpened ? RefusalCode.None : CodeOf(_transport.Failure));
            }
            else if (_transport != null && nowMs - _receivedMs > silenceMaxMs)
            {
                _session.OnLoss(RefusalCode.None, $"{_url} has sent nothing for {silenceMaxMs} ms");
            }
            else if (_udp?.Path.IsConnectionDead == true)
            {
                _session.OnLoss(RefusalCode.None, $"datagrams reach {_url}, but the connection does not");
            }
            else if (IsAttached && nowMs >= _beatMs)
            {
                _beatMs = nowMs + _heartbeatMs / 2;
                Send(new PlayerHeartbeat { ClientNs = (long)(nowMs * 1e6) });
            }
        }

        /// <summary>
        /// Connects again after a pause. If the network has ended a connection, its node is tried first. Every third
        /// attempt goes to an address of the application.
        /// </summary>
        internal void Reconnect(RefusalCode code)
        {
            List<SessionNode> others = (Failures % 3 == 2 ? _given : Nodes).FindAll(node => node.Url != _url);
            if (code != RefusalCode.None || !IsAttached)
            {
                Regions.OnFailure(Region, code == RefusalCode.RegionCut);
                _url = others.Count == 0 ? _url :
                    (others.Find(node => node.NodeId == _move?.NodeId) ?? Regions.NearestOf(others)).Url;
            }
            double pauseMs = IsAttached ?
                (code == RefusalCode.NodeStopping ? StopSpreadMs : RetryMinMs) * _random.NextDouble() :
                Math.Min(RetryMaxMs, RetryMinMs * Math.Pow(2, Failures++)) * (1 + _random.NextDouble()) / 2;
            Close();
            _connectMs = Loop.NowMs + (_move?.DelayMs ?? pauseMs);
            _move = null;
        }

        internal void Close()
        {
            DropTransport();
            _nearer?.Transport.Dispose();
            (_nearer, _senderId) = (null, 0);
            _connectMs = double.MaxValue;
            IsAttached = false;
        }

        private void DropTransport()
        {
            if (!IsAttached && _transport?.WasOpened == true)
            {
                (_abandoned, _abandonedMs) = (Loop.NowMs - _abandonedMs < DoubtMs ? _abandoned + 1 : 1, Loop.NowMs);
            }
            _transport?.Dispose();
            _udp?.Dispose();
            (_transport, _udp) = (null, null);
        }

        /// <summary>While the Welcome of a nearer node is on its way, the first connection is not missed.</summary>
        private void OnLoss(string sentence, RefusalCode code = RefusalCode.None)
        {
            DropTransport();
            _nearerMs = Loop.NowMs;
            if (_nearer?.Transport.WasOpened != true)
            {
                _session.OnLoss(code, sentence);
            }
        }

        /// <summary>
        /// Resumes on a second connection, and plays on the first until Welcome. A move that fails changes nothing.
        /// </summary>
        private void Approach(Uri? url)
        {
            if (url != null && url != _url && _nearer == null && IsAttached)
            {
                (_nearer, _nearerMs, _isUnsure) = ((_open(url), url), Loop.NowMs, true);
                _nearer.Value.Transport.Send(_session.Resume().Encode());
            }
        }

        /// <summary>Returns true if a message has arrived. A Welcome stays in its queue for the next call.</summary>
        private bool ReceiveFromNearer()
        {
            if (_nearer is not var (nearer, url) || !nearer.Incoming.TryPeek(out (byte[] Bytes, double Ms) frame))
            {
                return false;
            }
            switch (Decode(frame.Bytes))
            {
                case Welcome:
                    DropTransport();
                    (_transport, _url, _nearer, _isUnsure, _move, _senderId) = (nearer, url, null, false, null, 0);
                    break;
                case Refused or Closing: GiveUpNearer(); break;
                default: nearer.Incoming.TryDequeue(out _); break;
            }
            return true;
        }

        private void GiveUpNearer()
        {
            _isUnsure &= _nearer?.Transport.WasOpened == true;
            _nearer?.Transport.Dispose();
            _nearer = null;
            if (_transport == null)
            {
                OnLoss("The connection was lost");
            }
        }

        private static RefusalCode CodeOf(Exception? failure) => failure == null ? RefusalCode.ConnectionFailed :
            failure is AuthenticationException ? RefusalCode.CertificateUntrusted : CodeOf(failure.InnerException);

        private void OnNodes(SessionNodes list)
        {
            _senderId = list.SenderNodeId;
            if (SessionNode.Listed(list, _url) is { Count: > 0 } listed)
            {
                Regions.OnList(Nodes = listed);
            }
        }

        private void OnHeartbeat(SessionHeartbeat heartbeat, double arrivedMs)
        {
            RoundTripMs = Math.Max(0, arrivedMs - heartbeat.ClientNs / 1e6);
            if (heartbeat.ServerMs > 0)
            {
                _clock.Enqueue((RoundTripMs, heartbeat.ServerMs + RoundTripMs / 2 - arrivedMs));
            }
            if (_clock.Count > ClockSamples)
            {
                _clock.Dequeue();
            }
        }
    }
}
