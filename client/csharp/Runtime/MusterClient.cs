using System;
using System.Collections.Generic;
using System.Threading.Tasks;
using Muster.Protocol;

namespace Muster
{
    public enum ConnectionState
    {
        Online,
        Reconnecting,
        Closed,
    }

    /// <summary>
    /// One player. Call <see cref="Poll"/> in each frame: events are raised and tasks end only there. All members of
    /// the SDK belong to that thread. The client reconnects by itself.
    /// </summary>
    public sealed class MusterClient : IDisposable
    {
        private readonly Session _session;
        private readonly Configs _configs;
        private NewSeat? _seat;
        private bool _hasOutages;

        /// <summary>Begins to connect and to log in.</summary>
        /// <exception cref="ArgumentException">An address is malformed.</exception>
        public MusterClient(ClientOptions options)
        {
            _session = new Session(options);
            Loop loop = _session.Loop;
            _session.Seated += seat =>
            {
                NewSeat granted = _seat = new NewSeat(_session, seat);
                loop.Post(() => Seated.Raise(granted));
            };
            _session.StateChanged += (state, cause) => loop.Post(() => StateChanged.Raise(state, cause));
            _session.TransferFailed += closed => loop.Post(() => TransferFailed.Raise(closed));
            _session.Received += message =>
            {
                // A new connection begins without outages, and no message says so.
                if ((message is Welcome && _hasOutages ? new Outages() : message) is Outages outages)
                {
                    _hasOutages =
                        outages.IsGameNodeSilent || outages.IsGamePaused || outages.IsStoreAway || outages.IsWorldAway;
                    loop.Post(() => OutagesChanged.Raise(outages));
                }
                if (message is Protocol.TransferFailed failed)
                {
                    var refusal = new RefusalException(failed.Code, failed.Text);
                    loop.Post(() => TravelFailed.Raise(refusal, failed.UserId));
                }
            };
            Rooms = new Rooms(_session, () => _seat, refusal => loop.Post(() => TravelFailed.Raise(refusal, 0)));
            Tickets = new Tickets(_session, () => _seat);
            Party = new Party(_session, () => _seat, Tickets);
            (Account, Profiles, Store) = (new Account(_session), new Profiles(_session), new Store(_session));
            _configs = new Configs(_session);
            Services = new ServiceCalls(_session, _configs);
            (Guild, Friends, Chat) = (new Guild(_session), new Friends(_session), new Chat(_session));
            Leaderboards = new Leaderboards(_session);
            _session.Connection.Connect();
        }

        /// <summary>Raised with the cause of a lost connection or of the end.</summary>
        public event Action<ConnectionState, RefusalException?>? StateChanged;

        /// <summary>
        /// Raised for each new seat, also one without a request: from a party, a ticket, or a transfer.
        /// </summary>
        public event Action<NewSeat>? Seated;

        /// <summary>Raised if no seat follows the reason Transferred: both games are gone, or the user is.</summary>
        public event Action<SeatClosed>? TransferFailed;

        /// <summary>
        /// Raised if the player does not get a seat that a game, a service, a match or its party has asked for. It
        /// keeps its room, or returns there. The number is the user of the member that is the cause, or 0.
        /// </summary>
        public event Action<RefusalException, long>? TravelFailed;

        public event Action<Outages>? OutagesChanged;

        /// <summary>
        /// Raised if the client cannot read a version of a game. With a handler, <see cref="Rooms.CurrentAsync"/> keeps
        /// a seat that does not fit.
        /// </summary>
        public event Action<OutdatedTypes>? Outdated
        {
            add => _session.Versions.Outdated += value;
            remove => _session.Versions.Outdated -= value;
        }

        /// <summary>
        /// Raised with the name of a file of balance data that has changed since <see cref="ConfigAsync"/> has returned
        /// it. Read it again, and show the new prices.
        /// </summary>
        public event Action<string>? ConfigChanged
        {
            add => _configs.Changed += value;
            remove => _configs.Changed -= value;
        }

        /// <summary>Ends with the first login, or fails with its <see cref="RefusalException"/>.</summary>
        public Task LoggedIn => _session.Welcomed.Task;

        /// <summary>Ends with the cause when the client has ended for good.</summary>
        public Task<RefusalException> Closed => _session.Ended.Task;

        public ConnectionState State => _session.State;

        /// <summary>Identifies the player until it logs out.</summary>
        public long UserId => _session.UserId;

        public string Name => _session.Login.Name;

        /// <summary>The session nodes that the cluster has named last.</summary>
        public IReadOnlyList<SessionNode> SessionNodes => _session.Connection.Nodes;

        /// <summary>The round trip of the last heartbeat.</summary>
        public double RoundTripMs => _session.Connection.RoundTripMs;

        /// <summary>The region of the present session node; empty if it has none.</summary>
        public string Region => _session.Connection.Region;

        /// <summary>The round trip to each region that has replied, in milliseconds.</summary>
        public IReadOnlyDictionary<string, int> Latencies =>
            new Dictionary<string, int>(_session.Connection.Regions.Latencies(Region, RoundTripMs));

        /// <summary>The way on which play travels now. It changes by itself, and loses nothing then.</summary>
        public TransportKind Transport => _session.Connection.Kind;

        /// <summary>The recent loss of datagrams in the worse direction, from 0 to 1; 0 without datagrams.</summary>
        public double Loss => _session.Connection.Loss;

        /// <summary>The present epoch time of the session node.</summary>
        public long ServerMs => _session.Connection.ServerMs;

        public Rooms Rooms { get; }

        public Tickets Tickets { get; }

        public Party Party { get; }

        public Account Account { get; }

        public Profiles Profiles { get; }

        public Store Store { get; }

        public ServiceCalls Services { get; }

        public Guild Guild { get; }

        public Friends Friends { get; }

        public Chat Chat { get; }

        public Leaderboards Leaderboards { get; }

        /// <summary>
        /// Handles what has arrived, and never waits. After half a second it leaves further messages to the next call.
        /// The first exception of an event's handlers leaves this method after all of them have run, and the next call
        /// continues with the following event.
        /// </summary>
        public void Poll() => _session.Poll();

        /// <summary>
        /// Reads the public part of balance data as JSON. Data that services read is of the current version. Other data
        /// is of the version of the player's seat, or else of that for new rooms. From then on, a call of a service
        /// that reads other contents of this file is refused with ConfigChanged.
        /// </summary>
        public Task<string> ConfigAsync<TState>(Game<TState> game, string name) where TState : class =>
            _configs.HandOutAsync(_session.Versions.Use(game), name);

        /// <summary>Sends a plain message of docs/reference/protocol.md by its retry rule, after the login.</summary>
        public async Task<TReply> RequestAsync<TReply>(IPlainRequest<TReply> request) where TReply : Message
        {
            // An older node would refuse the message without its number. The first Welcome has the node's version.
            return UserId == 0 ? throw new RefusalException(RefusalCode.NotLoggedIn) :
                ((Message)request).SinceVersion > _session.SchemaVersion ?
                throw new RefusalException(RefusalCode.TemplateUnknown) :
                await _session.RequestAsync((IRequest<TReply>)request);
        }

        /// <summary>Drops the connection as a failing network would, to test a game.</summary>
        public void Interrupt() => _session.Interrupt();

        /// <summary>Frees the seat and ends the user. The game gets all earlier inputs first.</summary>
        public Task LogOutAsync()
        {
            _session.LogOut();
            return Closed;
        }

        /// <summary>
        /// Ends the client without a logout, and fails its open tasks. The player keeps its seat and its ticket for the
        /// grace time.
        /// </summary>
        public void Dispose()
        {
            _session.End(RefusalCode.NotLoggedIn, "The application has closed the client");
            _session.Loop.Run();
        }
    }
}
