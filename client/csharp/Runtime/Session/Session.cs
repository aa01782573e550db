using System;
using System.Collections.Generic;
using System.Linq;
using System.Threading.Tasks;
using Muster.Protocol;

namespace Muster
{
    /// <summary>The user of a player, over one connection after another. Nothing is lost, or applied twice.</summary>
    internal sealed class Session
    {
        /// <summary>The first login gives up after so many attempts for each address. Later ones never do.</summary>
        private const int FirstAttempts = 4;

        /// <summary>A server may be starting, so for this time an attempt that finds it away is free.</summary>
        private const double StartMs = 20_000;
        private const double RepeatMs = 100;
        private const int RepeatsPerSecond = 10;
        private const double LogoutMs = 10_000;

        /// <summary>Without this limit, handlers that take longer than a tick would never let Poll return.</summary>
        private const double ReceiveMsMax = 500;

        /// <summary>Keeps the writes of this client apart from those of other clients.</summary>
        private readonly long _writer = Login.RandomId();
        private readonly Requests _requests;
        private readonly double _startedMs = Loop.NowMs;
        private int _freeAttempts;
        private long _lastWrite;
        private double _repeatMs;
        private long _repeats;

        /// <summary>Outlasts a handler's exception, so that repeated calls of Poll also reach the heartbeats.</summary>
        private double? _receiveUntilMs;

        /// <summary>The last event that was received.</summary>
        private long _eventSeq;

        /// <summary>The last event in the Welcome that gave the seat. Events up to it do not change the seat.</summary>
        private long _restoredSeq;
        private bool _isSeatUnknown = true;
        private bool _isInTransfer;
        private double? _logoutUntilMs;

        /// <summary>True while a login with the token fetches the details of a ban, which Closing lacks.</summary>
        private bool _isBanned;
        private bool _isLogoutSent;

        internal Session(ClientOptions options)
        {
            (Login, Connection) = (new Login(options, Loop), new Connection(this, options));
            (_requests, Calls) = (new Requests(this), new Calls(this));
            (Welcomed, Ended) = (new Deferred<bool>(Loop), new Deferred<RefusalException>(Loop));
            Versions = new Versions(this, options);
        }

        /// <summary>Raised for each new message. These events are for the facets, and do not pass the loop.</summary>
        internal event Action<Message>? Received;

        internal event Action<ConnectionState, RefusalException?>? StateChanged;

        internal event Action<Seat>? Seated;

        internal event Action<SeatClosed>? TransferFailed;

        internal event Action? SecondPassed;

        /// <summary>Precedes the closing, and a new user of the player.</summary>
        internal event Action<RefusalException>? UserGone;

        internal Loop Loop { get; } = new();

        internal Login Login { get; }

        internal Connection Connection { get; }

        internal Calls Calls { get; }

        internal Versions Versions { get; }

        /// <summary>The ids of the open watches of rooms.</summary>
        internal HashSet<long> Watches { get; } = new();

        internal Deferred<bool> Welcomed { get; }

        internal Deferred<RefusalException> Ended { get; }

        internal ConnectionState State { get; private set; } = ConnectionState.Reconnecting;

        internal long UserId { get; private set; }

        internal Seat? Seat { get; private set; }

        internal bool MayChangeRegion => _logoutUntilMs == null;

        /// <summary>The last event whose effect the player has.</summary>
        internal long EventSeq => Math.Max(_eventSeq, _restoredSeq);

        /// <summary>The version of the schema that the session node speaks.</summary>
        internal int SchemaVersion { get; private set; } = Schema.Version;

        /// <summary>Sends a message by its retry rule. Only a write may have several parts.</summary>
        internal async Task<T> RequestAsync<T>(params IRequest<T>[] parts) where T : Message
        {
            List<Message> messages = parts.Cast<Message>().Select(Checked).ToList();
            RetryRule rule = messages[0].RetryRule;
            if (rule == RetryRule.Write)
            {
                long number =
                    Login.AccountId != 0 ? ++_lastWrite : throw new RefusalException(RefusalCode.AccountRequired);
                messages.ForEach(it => it.SetWriteId(_writer, number));
            }
            Message reply = await (rule == RetryRule.Request ?
                _requests.Add(messages[0]) : Calls.Add(messages, rule == RetryRule.Write));
            return reply as T ?? throw new RefusalException(
                RefusalCode.FrameMalformed, $"The reply has the template {reply.TemplateId}");
        }

        internal void Interrupt()
        {
            if (Connection.IsAttached)
            {
                OnLoss(RefusalCode.None, "The connection was interrupted");
            }
        }

        internal void LogOut()
        {
            Login.OnLogout();
            _logoutUntilMs ??= Loop.NowMs + LogoutMs;
            if (Seat != null)
            {
                Seat.IsLeaving = true;
            }
            Repeat();
        }

        internal void End(RefusalCode code, string sentence, long? untilMs = null)
        {
            if (State != ConnectionState.Closed)
            {
                var refusal = new RefusalException(code, sentence);
                refusal.UntilMs = untilMs ?? refusal.UntilMs;
                Connection.Close();
                Connection.Regions.Close();
                Become(ConnectionState.Closed, refusal);
                Calls.OnClosed(refusal);
                ForgetUser(refusal);
                Welcomed.Reject(refusal);
                Ended.Resolve(refusal);
            }
        }

        /// <summary>
        /// The application's code runs after each message, so it sees the state that belongs to an event.
        /// </summary>
        internal void Poll()
        {
            Loop.Run();
            Connection.PollTransports();
            _receiveUntilMs ??= Loop.NowMs + ReceiveMsMax;
            while (Connection.ReceiveNext() && Loop.NowMs < _receiveUntilMs)
            {
                Loop.Run();
            }
            _receiveUntilMs = null;
            Connection.Poll();
            if (State != ConnectionState.Closed && Loop.NowMs >= _repeatMs)
            {
                _repeatMs = Loop.NowMs + RepeatMs;
                Repeat();
                if (++_repeats % RepeatsPerSecond == 0)
                {
                    RepeatLogin();
                    SecondPassed?.Invoke();
                }
            }
            Loop.Run();
        }

        internal void OnConnecting() => _ = EnterAsync();

        /// <summary>Returns the first message of a second connection.</summary>
        internal Resume Resume() => Login.Resume(_eventSeq);

        /// <summary>Returns false if a request must wait. One that closes the seat follows the inputs.</summary>
        internal bool Transmit(Message request)
        {
            Seat? seat = request is Logout || request is Leave && Seat?.IsLeaving == true ? Seat : null;
            if (!Connection.IsAttached || seat?.Flush() == false)
            {
                return false;
            }
            if (request is Logout && Login.TokenToEnd is byte[] token)
            {
                Connection.Send(new EndToken { CallId = Calls.NextId(), Token = token });
            }
            switch (request)
            {
                case Logout logout: logout.InputSeq = seat?.InputSeq ?? 0; break;
                case Leave leave: leave.InputSeq = seat?.InputSeq ?? 0; break;
            }
            Connection.Send(request);
            return true;
        }

        internal void Receive(Message message)
        {
            if (message.EventSeq > 0 && message is not (Welcome or TicketRestored))
            {
                bool isNew = message.EventSeq > _eventSeq;
                _eventSeq = Math.Max(_eventSeq, message.EventSeq);
                Connection.Send(new EventAck { EventSeq = _eventSeq });
                if (!isNew)
                {
                    return;
                }
            }
            Apply(message);
            Received?.Invoke(message);
            if (message.RequestSeq > 0 && message is not (Welcome or Resync))
            {
                _requests.OnReply(message);
            }
            if (message.CallId > 0)
            {
                Calls.OnReply(message);
            }
        }

        internal void OnLoss(RefusalCode code, string sentence)
        {
            Login.OnLoss(code);
            if (_isBanned)
            {
                End(RefusalCode.AccountBanned, "");
                return;
            }
            _isBanned = code == RefusalCode.AccountBanned && Login.HasToken;
            bool isAway = code is RefusalCode.None or RefusalCode.ConnectionFailed or RefusalCode.MasterUnavailable or
                RefusalCode.NodeStopping or RefusalCode.RegionCut;
            _freeAttempts += isAway && Loop.NowMs < _startedMs + StartMs ? 1 : 0;
            int failures = Connection.Failures - _freeAttempts;
            bool isRefusedKey = code == RefusalCode.Kicked && UserId == 0 && failures == 0;
            if (RefusalClass.EndsSession(code) && !isRefusedKey && !_isBanned ||
                _logoutUntilMs != null && !Login.HasKey ||
                UserId == 0 && failures >= FirstAttempts * Connection.Nodes.Count)
            {
                // The logout has deleted the user, and its confirmation was lost with the connection.
                code = _logoutUntilMs != null && code == RefusalCode.UserUnknown ? RefusalCode.LoggedOut : code;
                End(code == RefusalCode.None ? RefusalCode.ConnectionFailed : code, sentence);
                return;
            }
            Connection.Reconnect(code);
            // The next Welcome can take long on a full server, so the player learns of its seat and of the cause now.
            if (code == RefusalCode.UserUnknown)
            {
                CloseSeat(new SeatClosed { Reason = SeatReason.UserGone });
            }
            if (State == ConnectionState.Online || code == RefusalCode.ConnectionsFull)
            {
                Become(ConnectionState.Reconnecting, new RefusalException(code, sentence));
            }
        }

        /// <summary>Returns a copy, since the application may change its lists and bytes. Wrong values throw.</summary>
        private Message Checked(Message message)
        {
            Message copy = Message.Decode(message.Encode())!;
            return State == ConnectionState.Closed || _logoutUntilMs != null ?
                throw new RefusalException(RefusalCode.NotLoggedIn) : copy;
        }

        private async Task EnterAsync()
        {
            int attempt = Connection.Failures;
            try
            {
                Message message = await Login.MessageAsync(Loop, _eventSeq, Calls.NextId());
                if (attempt == Connection.Failures && !Connection.IsAttached)
                {
                    Connection.Enter(message);
                }
            }
            catch (Exception failure) when (State != ConnectionState.Closed)
            {
                Welcomed.Reject(failure);
                OnLoss(UserId == 0 ? RefusalCode.LoggedOut : RefusalCode.ConnectionFailed, failure.Message);
            }
        }

        private void Repeat()
        {
            Seat?.Poll();
            _requests.Send();
            Calls.Send();
            if (Loop.NowMs > _logoutUntilMs)
            {
                End(RefusalCode.LoggedOut, "No session node has confirmed the logout");
            }
            else if (_logoutUntilMs != null && !_isLogoutSent && _requests.IsAllSent)
            {
                _isLogoutSent = Transmit(new Logout());
            }
        }

        private void RepeatLogin()
        {
            if (Login.Call is LoginAccount call)
            {
                call.Attempt = (call.Attempt + 1) & 0x7F;
                Connection.Enter(call);
            }
        }

        private void Apply(Message message)
        {
            long? seatId = Seat?.Grant.InstanceId;
            switch (message)
            {
                case Welcome welcome: OnWelcome(welcome); break;
                case Resync resync: OnResync(resync); break;
                case Closing closing: OnLoss(closing.Code, closing.Sentence); break;
                case Refused refused when !Connection.IsAttached: OnLoss(refused.Code, refused.Sentence); break;
                case Refused { Code: RefusalCode.TemplateUnknown, RequestSeq: 0, CallId: 0 }: OnUnknown(); break;
                case AccountAccepted accepted: Login.OnAccepted(accepted); break;
                case NameChanged changed: Login.OnRenamed(changed.Name); break;
                case CallRefused refused when refused.CallId == Login.Call?.CallId: OnLoginRefused(refused); break;
                case SeatGranted grant when grant.EventSeq > _restoredSeq: Take(grant, true); break;
                case SeatClosed closed
                    when closed.EventSeq > _restoredSeq && (closed.InstanceId == seatId || _isInTransfer):
                    CloseSeat(closed);
                    break;
                case RoomsChanged when !Watches.Contains(message.CallId):
                    // The rate limit may have dropped the first UnwatchRooms.
                    Connection.Send(new UnwatchRooms { CallId = message.CallId });
                    break;
                case Attached attached when attached.InstanceId == seatId: Seat!.OnAttached(attached); break;
                case Output output when output.InstanceId == seatId: Seat!.OnOutput(output); break;
                case Protocol.State state when state.InstanceId == seatId: Seat!.OnState(state); break;
            }
        }

        /// <summary>
        /// A node refuses an unknown message without its number, so all messages end that the node may lack. A node of
        /// this version lacks some if it was built before the release.
        /// </summary>
        private void OnUnknown()
        {
            int known = Math.Min(SchemaVersion, Schema.Version - 1);
            _requests.GiveUpNewerThan(known);
            Calls.GiveUpNewerThan(known);
        }

        private void OnWelcome(Welcome welcome)
        {
            if (UserId != 0 && welcome.UserId != UserId)
            {
                ForgetUser(new RefusalException(
                    RefusalCode.UserUnknown, "The player was disconnected for longer than the grace time"));
            }
            (UserId, _isBanned) = (welcome.UserId, false);
            SchemaVersion = welcome.SchemaVersion;
            Login.OnWelcome(welcome);
            if (_isSeatUnknown)
            {
                (_isSeatUnknown, _restoredSeq) = (false, welcome.EventSeq);
                if (welcome.InstanceId != Seat?.Grant.InstanceId || welcome.Seat != Seat.Grant.Seat)
                {
                    Take(GrantOf(welcome), false);
                }
            }
            _isLogoutSent = false;
            _requests.OnWelcome(welcome.RequestSeq);
            Calls.OnWelcome();
            Seat?.OnWelcome();
            if (State != ConnectionState.Online)
            {
                Become(ConnectionState.Online, null);
            }
            Repeat();
            Welcomed.Resolve(true);
        }

        private static SeatGranted GrantOf(Welcome it) => new()
        {
            InstanceId = it.InstanceId,
            GameType = it.GameType,
            Seat = it.Seat,
            SeatsMax = it.SeatsMax,
            KeepsTicket = it.KeepsTicket,
        };

        private void Become(ConnectionState state, RefusalException? cause) =>
            StateChanged?.Invoke(State = state, cause);

        private void Take(SeatGranted grant, bool isNew)
        {
            _isInTransfer &= grant.InstanceId == 0;
            CloseSeat(new SeatClosed { Reason = SeatReason.UserGone });
            if (grant.InstanceId != 0)
            {
                Seat = new Seat(this, grant, isNew);
                Seated?.Invoke(Seat);
            }
        }

        private void CloseSeat(SeatClosed closed)
        {
            if (_isInTransfer)
            {
                TransferFailed?.Invoke(closed);
            }
            Seat? seat = Seat;
            (Seat, _isInTransfer) = (null, closed.Reason == SeatReason.Transferred);
            seat?.OnClosed(closed);
        }

        private void ForgetUser(RefusalException refusal)
        {
            CloseSeat(new SeatClosed { Reason = SeatReason.UserGone });
            (_isSeatUnknown, _eventSeq) = (true, 0);
            _requests.OnUserGone(refusal);
            UserGone?.Invoke(refusal);
        }

        /// <summary>The master has dropped messages. The Welcome of a new connection has the seat.</summary>
        private void OnResync(Resync resync)
        {
            _requests.OnResync(resync.RequestSeq);
            if (resync.EventSeq > _restoredSeq)
            {
                _isSeatUnknown = true;
                Interrupt();
            }
        }

        /// <summary>
        /// An application that waits for its first login learns of an outage; a later login outlasts it.
        /// </summary>
        private void OnLoginRefused(CallRefused refused)
        {
            double nowMs = Math.Max(DateTimeOffset.UtcNow.ToUnixTimeMilliseconds(), Connection.ServerMs);
            if (refused.Code == RefusalCode.RegionCut)
            {
                OnLoss(refused.Code, refused.Detail);
            }
            else if (_isBanned && refused.Code != RefusalCode.AccountBanned &&
                !Calls.IsTemporary(refused.Code, refused.UntilMs))
            {
                End(RefusalCode.AccountBanned, "");
            }
            else if (Login.DropToken(refused.Code, nowMs))
            {
                OnConnecting();
            }
            else if (!Calls.IsTemporary(refused.Code, refused.UntilMs) &&
                (refused.Code != RefusalCode.AccountsAway || UserId == 0))
            {
                End(refused.Code, refused.Detail, refused.UntilMs);
            }
        }
    }
}
