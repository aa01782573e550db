using System;
using System.Collections.Generic;
using System.Linq;
using System.Text;

namespace Muster.Typed
{
    /// <summary>A player's copy of the state of a typed game. It takes the layout from the game.</summary>
    internal sealed class Mirror<TState> where TState : class
    {
        private const int ShapeKey = 63;
        private const int FirstPartKey = 32;
        private const byte EventMark = 0xF5;
        private const int DeltaEvent = 0;
        private const int RefusalEvent = 1;
        private const int FirstDeclaredEvent = 2;
        private const int LastPart = 0x80;

        private readonly Game<TState> _game;

        /// <summary>The events that have arrived before the shape.</summary>
        private readonly List<byte[]> _early = new();

        /// <summary>The parts of the delta that is arriving. Its count is 0 until the last part has arrived.</summary>
        private readonly Dictionary<int, Runs> _parts = new();
        private (int Tick, int Base, int Count) _delta;
        private Shape? _shape;
        private int[] _slots = Array.Empty<int>();
        private int[] _earlierSlots = Array.Empty<int>();
        private int _reportedTick;
        private bool _hasGap;

        internal Mirror(Game<TState> game) => _game = game;

        internal event Action? Advanced;

        internal event Action<object>? Happened;

        /// <summary>Raised with the first thing that the types have and the game lacks. No state follows.</summary>
        internal event Action<string>? Mismatched;

        internal TState? State { get; private set; }

        /// <summary>0 before the first whole state.</summary>
        internal int Tick { get; private set; }

        /// <summary>True if the game should be told the tick of this state. Every input does so.</summary>
        internal bool IsAckDue => _hasGap || Tick != _reportedTick;

        /// <summary>Returns false if the state is not typed.</summary>
        internal bool OnState(int key, byte[] payload)
        {
            if (key == ShapeKey && _shape == null)
            {
                OnShape(Shape.Parse(Encoding.UTF8.GetString(payload)));
            }
            else if (key >= FirstPartKey && key < ShapeKey)
            {
                OnPart(new Runs(payload, 0));
            }
            return key >= FirstPartKey;
        }

        /// <summary>Returns false if the event is not typed.</summary>
        internal bool OnEvent(byte[] payload)
        {
            if (payload.Length < 2 || payload[0] != EventMark)
            {
                return false;
            }
            if (_shape == null)
            {
                _early.Add(payload);
            }
            else if (payload[1] == DeltaEvent)
            {
                OnPart(new Runs(payload, 2));
            }
            else if (Read(payload) is object read)
            {
                Happened?.Invoke(read);
            }
            return true;
        }

        /// <summary>Returns the bytes of an input, or for null those of a mere acknowledgement.</summary>
        internal byte[] Encode(IInput<TState>? input, int ticksBehind)
        {
            var bytes = new List<byte> { 0 };
            Runs.PutVarint(bytes, Tick);
            Runs.PutVarint(bytes, ticksBehind);
            if (input != null)
            {
                Shape inputs = _shape!.Members[1].Shape;
                int index = inputs.IndexOf(input.Name);
                int[] slots = new int[inputs.Members[index].Shape.Slots];
                new ValueWriter(inputs.Members[index].Shape, slots, 0, input.Name).Put(input);
                bytes[0] = (byte)(index + 1);
                Runs.PutAll(bytes, slots);
            }
            (_reportedTick, _hasGap) = (Tick, false);
            return bytes.ToArray();
        }

        private void OnShape(Shape shape)
        {
            if (Shape.Parse(_game.ShapeText).Mismatch(shape, "") is string difference)
            {
                Mismatched?.Invoke(difference);
                return;
            }
            _shape = shape;
            (_slots, _earlierSlots) = (new int[shape.Members[0].Shape.Slots], new int[shape.Members[0].Shape.Slots]);
            Apply();
            _early.ForEach(payload => OnEvent(payload));
            _early.Clear();
        }

        private object? Read(byte[] payload)
        {
            if (payload[1] == RefusalEvent)
            {
                return new InputRefused(Encoding.UTF8.GetString(payload, 2, payload.Length - 2));
            }
            (string name, Shape shape, _) = _shape!.Members[2].Shape.Members[payload[1] - FirstDeclaredEvent];
            int[] slots = new Runs(payload, 2).TakeAll(new int[shape.Slots]);
            return _game.ReadEvent(name, new ValueReader(shape, slots, null, 0));
        }

        private void OnPart(Runs part)
        {
            int header = part.TakeByte();
            int tick = part.TakeVarint();
            int baseTick = tick - part.TakeVarint();
            if (tick <= Tick || tick < _delta.Tick)
            {
                return;
            }
            if (tick != _delta.Tick || baseTick != _delta.Base)
            {
                _delta = (tick, baseTick, 0);
                _parts.Clear();
            }
            _parts[header & ~LastPart] = part;
            _delta.Count = (header & LastPart) != 0 ? (header & ~LastPart) + 1 : _delta.Count;
            _hasGap |= baseTick > Tick;
            Apply();
        }

        private void Apply()
        {
            if (_shape == null || _delta.Count == 0 || _delta.Base > Tick || _parts.Count < _delta.Count)
            {
                return;
            }
            _slots.CopyTo(_earlierSlots, 0);
            if (_delta.Base == 0)
            {
                Array.Clear(_slots, 0, _slots.Length);
            }
            foreach (Runs part in _parts.Values)
            {
                part.TakeAll(_slots);
            }
            State = new ValueReader(_shape.Members[0].Shape, _slots, _earlierSlots, 0).AsRecord(State, _game.ReadState);
            (Tick, _delta.Count) = (_delta.Tick, 0);
            Advanced?.Invoke();
        }
    }
}
