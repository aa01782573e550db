using System;
using System.Collections.Generic;
using System.Threading.Tasks;
using Muster.Protocol;
using Muster.Typed;

namespace Muster
{
    /// <summary>
    /// The seat of the player in an instance. It survives lost connections and the failure of its node.
    /// </summary>
    public sealed class Room<TState> where TState : class
    {
        private const int InputBytesMax = 4_096;
        private const double AckMs = 250;

        private readonly Session _session;
        private readonly Seat _seat;
        private readonly Mirror<TState>? _mirror;
        private readonly Timeline<TState> _timeline;
        private readonly Deferred<bool> _ready;
        private readonly Deferred<SeatClosed> _closed;
        private readonly Dictionary<int, byte[]> _stateBytes = new();
        private Action<object>? _eventHandlers;
        private double _shownTick = double.MaxValue;
        private double _sentMs;

        /// <summary>
        /// What arrives before the application has the room waits here, so its handlers miss nothing.
        /// </summary>
        private List<Action>? _held = new();

        internal Room(Session session, Seat seat, Game<TState> game, List<Message> unread)
        {
            (_session, _seat) = (session, seat);
            (_ready, _closed) = (new Deferred<bool>(session.Loop), new Deferred<SeatClosed>(session.Loop));
            _timeline = new Timeline<TState>(game.TicksPerSecond / 1_000.0);
            DelayMs = 2_000.0 / game.TicksPerSecond;
            if (game.ShapeText.Length == 0)
            {
                _ready.Resolve(true);
            }
            else
            {
                _mirror = new Mirror<TState>(game);
                _mirror.Advanced += OnAdvanced;
                _mirror.Happened += it => Deliver(() => _eventHandlers.Raise(it));
                _mirror.Mismatched += difference => _ready.Reject(new RefusalException(
                    RefusalCode.TypesMismatch, $"{difference}; generate the types of {game.Name} again"));
                seat.Polled += Acknowledge;
                seat.ReportTick = Typed.ReportTick;
            }
            seat.Received += Receive;
            unread.ForEach(Receive);
            unread.Clear();
        }

        /// <summary>Raised for each new <see cref="State"/>.</summary>
        public event Action<TState>? StateChanged;

        /// <summary>Raised for an event that is not typed, with its tick.</summary>
        public event Action<byte[], long>? EventBytesReceived;

        /// <summary>Raised for a state that is not typed, with its key and its tick.</summary>
        public event Action<int, byte[], long>? StateBytesReceived;

        public long Id => _seat.Grant.InstanceId;

        /// <summary>The number of the seat, from 0.</summary>
        public int Seat => _seat.Grant.Seat;

        public int SeatsMax => _seat.Grant.SeatsMax;

        public bool IsSpectator => _seat.IsSpectator;

        /// <summary>The code with which others join, or empty.</summary>
        public string Code => _seat.Grant.Code;

        /// <summary>The newest state. Each is a new object, whose unchanged parts are the same objects.</summary>
        public TState State => Typed.State!;

        /// <summary>The tick of <see cref="State"/>.</summary>
        public int Tick => Typed.Tick;

        /// <summary>The newest state of each key that is not typed.</summary>
        public IReadOnlyDictionary<int, byte[]> StateBytes => _stateBytes;

        /// <summary>How far <see cref="Smooth"/> is behind the newest state: by default two ticks.</summary>
        public double DelayMs { get; set; }

        /// <summary>Ends with the reason when the seat is gone, after all events of the game.</summary>
        public Task<SeatClosed> Closed => _closed.Task;

        /// <summary>The number of inputs that the game has not acknowledged yet.</summary>
        public int InputsPending => _seat.InputsPending;

        private Mirror<TState> Typed => _mirror ?? throw new InvalidOperationException("a game of bytes has no types");

        /// <summary>Handles one kind of event of the game, or <see cref="InputRefused"/>.</summary>
        /// <returns>The action that removes the handler.</returns>
        public Action On<TEvent>(Action<TEvent> handle) where TEvent : class
        {
            Action<object> handler = it =>
            {
                if (it is TEvent wanted)
                {
                    handle(wanted);
                }
            };
            _eventHandlers += handler;
            return () => _eventHandlers -= handler;
        }

        /// <summary>
        /// Follows some entities, beginning with those that exist. Each action gets the id and the entity.
        /// Another entity with the same id is a removal and an addition.
        /// </summary>
        /// <returns>The action that stops following.</returns>
        public Action Watch<T>(Func<TState, IReadOnlyDictionary<int, T>> select,
            Action<int, T>? added = null, Action<int, T>? changed = null, Action<int, T>? removed = null)
                where T : class
        {
            IReadOnlyDictionary<int, T> known = new Dictionary<int, T>();
            void Compare(TState state)
            {
                IReadOnlyDictionary<int, T> before = known;
                known = select(state);
                Entities<T>.Compare(before, known, added, changed, removed);
            }
            Compare(State);
            StateChanged += Compare;
            return () => StateChanged -= Compare;
        }

        /// <summary>
        /// Sends an input, which the game applies once. Without a connection it waits for the next one.
        /// </summary>
        /// <returns>False if 256 inputs wait, or if the player spectates or has left.</returns>
        /// <exception cref="ArgumentException">The values are outside the limits that the game declares.</exception>
        public bool Send(IInput<TState> input)
        {
            _sentMs = Loop.NowMs;
            return _seat.Add(Typed.Encode(input, (int)Math.Round(Math.Max(0, Tick - _shownTick))), input);
        }

        /// <summary>Sends an input to a game of bytes, like <see cref="Send"/>.</summary>
        public bool SendBytes(ReadOnlySpan<byte> input) => input.Length <= InputBytesMax ? _seat.Add(input.ToArray()) :
            throw new ArgumentException($"an input has at most {InputBytesMax} bytes, not {input.Length}");

        /// <summary>
        /// Returns a number as it was <see cref="DelayMs"/> ago, between two states. Call it in each frame, to draw the
        /// entities. Later inputs tell the game which tick was shown, for its lag compensation.
        /// </summary>
        public float? Smooth(Func<TState, float?> select)
        {
            _shownTick = _timeline.TickAt(Loop.NowMs - DelayMs);
            return _timeline.ValueAt(_shownTick, select);
        }

        /// <summary>
        /// Returns a value as it will be after the inputs that are still under way. Each new state replaces the guess,
        /// so a wrong one corrects itself.
        /// </summary>
        /// <param name="select">Returns the value, such as the player's position. No step is applied to null.</param>
        /// <param name="step">
        /// Returns the value after one input. It gets the objects that were sent, so send a new object for new values.
        /// </param>
        public T Predict<T>(Func<TState, T> select, Func<T, IInput<TState>, T> step)
        {
            T value = select(State);
            for (int i = 0; i < _seat.PendingValues.Count && value != null; i++)
            {
                value = _seat.PendingValues[i] is IInput<TState> input ? step(value, input) ?? value : value;
            }
            return value;
        }

        /// <summary>Gives up the seat. The game gets all earlier inputs first, and the handlers all events.</summary>
        public Task LeaveAsync() => NewSeat.LeaveAsync(_session, _seat);

        /// <summary>The loop releases what is held after the code that has awaited the room.</summary>
        internal async Task<Room<TState>> ReadyAsync()
        {
            await _ready.NewTask();
            _session.Loop.Post(() =>
            {
                _held?.ForEach(_session.Loop.Post);
                _held = null;
            });
            return this;
        }

        private void Receive(Message packet)
        {
            if (packet is Output output)
            {
                void DeliverRaw() => Deliver(() => EventBytesReceived.Raise(output.Payload, output.Tick));
                if (_mirror == null)
                {
                    DeliverRaw();
                }
                _mirror?.OnEvent(output.Payload, DeliverRaw);
            }
            else if (packet is Protocol.State state && _mirror?.OnState(state.Key, state.Payload) != true)
            {
                _stateBytes[state.Key] = state.Payload;
                Deliver(() => StateBytesReceived.Raise(state.Key, state.Payload, state.Tick));
            }
            else if (packet is SeatClosed closed)
            {
                _ready.Reject(new RefusalException(
                    RefusalCode.NotSeated, closed.Text.Length > 0 ? closed.Text :
                        $"The seat was closed: {closed.Reason}"));
                _mirror?.Release(int.MaxValue);
                Deliver(() => _closed.Resolve(closed));
            }
        }

        private void OnAdvanced()
        {
            TState state = State;
            _timeline.Add(Tick, state, Loop.NowMs);
            if (_held == null)
            {
                Deliver(() => StateChanged.Raise(state));
            }
            else
            {
                _ready.Resolve(true);
            }
        }

        private void Acknowledge()
        {
            if (Typed.IsBehind && !IsSpectator && _seat.InputsPending == 0 && Loop.NowMs - _sentMs >= AckMs)
            {
                _sentMs = Loop.NowMs;
                _seat.Add(Typed.Encode(null, 0));
            }
        }

        private void Deliver(Action action)
        {
            if (_held == null)
            {
                _session.Loop.Post(action);
            }
            else
            {
                _held.Add(action);
            }
        }
    }
}
