using System;
using System.Collections.Generic;
using System.Linq;
using Muster.Protocol;

namespace Muster
{
    /// <summary>
    /// A seat in an instance, with the numbers of its inputs, outputs and states. It outlives connections.
    /// </summary>
    internal sealed class Seat
    {
        private const int SpectatorSeat = 254;
        private const int InputsMax = 256;
        private const double AckMs = 100;

        /// <summary>
        /// The game node sends Attached for each input after a gap. None is sent again within this time.
        /// </summary>
        private const double RewindMs = 100;

        /// <summary>
        /// A session node drops inputs above its rate limit, so those without progress are sent again.
        /// </summary>
        private const double StallMs = 1_000;

        /// <summary>Inputs are sent again below that limit, or each attempt would cause the next gap.</summary>
        private const double ResentInputMs = 6;
        private const double ResentBurstMs = 31.5 * ResentInputMs; // 32 inputs, however the sum is rounded.

        /// <summary>The unacknowledged inputs.</summary>
        private readonly List<Input> _inputs = new();
        private readonly List<object?> _values = new();
        private readonly Session _session;
        private bool _isNumbered;
        private long _outputSeq;
        private long _stateSeq;
        private long _sentSeq;
        private long _resentSeq;
        private double _resendMs;
        private bool _isAckDue;
        private double _ackedMs;
        private double _progressMs;
        private double _rewoundMs = double.MinValue;

        /// <summary>A seat from Welcome has a past, so it is not numbered until Attached arrives.</summary>
        internal Seat(Session session, SeatGranted grant, bool isNumbered) =>
            (_session, Grant, _isNumbered) = (session, grant, isNumbered);

        /// <summary>Raised for each Output and State, and at last for SeatClosed.</summary>
        internal event Action<Message>? Received;

        internal event Action? Polled;

        internal SeatGranted Grant { get; }

        internal long InputSeq { get; private set; }

        /// <summary>True from a Leave on, and after the end.</summary>
        internal bool IsLeaving { get; set; }

        internal bool IsSpectator => Grant.Seat == SpectatorSeat;

        internal int InputsPending => _inputs.Count;

        /// <summary>The object from which each unacknowledged input was encoded, or null.</summary>
        internal IReadOnlyList<object?> PendingValues => _values;

        internal bool Add(byte[] payload, object? value = null)
        {
            if (IsSpectator || IsLeaving || _inputs.Count == InputsMax)
            {
                return false;
            }
            _progressMs = InputsPending == 0 ? Loop.NowMs : _progressMs;
            _inputs.Add(new Input { InstanceId = Grant.InstanceId, InputSeq = ++InputSeq, Payload = payload });
            _values.Add(value);
            Flush();
            return true;
        }

        /// <summary>
        /// Sends the inputs that this connection has not carried. Returns false if some must wait.
        /// </summary>
        internal bool Flush()
        {
            if (!_isNumbered)
            {
                return InputsPending == 0;
            }
            foreach (Input input in _inputs.Where(it => it.InputSeq > _sentSeq))
            {
                if (input.InputSeq <= _resentSeq)
                {
                    if (_resendMs > Loop.NowMs)
                    {
                        return false;
                    }
                    _resendMs = Math.Max(_resendMs, Loop.NowMs - ResentBurstMs) + ResentInputMs;
                }
                _sentSeq = input.InputSeq;
                (input.AckedOutputSeq, input.AckedStateSeq) = (_outputSeq, _stateSeq);
                SendAcknowledging(input);
            }
            _sentSeq = InputSeq;
            return true;
        }

        /// <summary>Returns the tick that an OutputAck acknowledges, or 0.</summary>
        internal Func<int>? ReportTick { get; set; }

        internal void OnWelcome() => (_sentSeq, _resentSeq, _rewoundMs) = (0, InputSeq, double.MinValue);

        internal void Poll()
        {
            if (InputsPending > 0 && Loop.NowMs - Math.Max(_progressMs, _rewoundMs) > StallMs)
            {
                Rewind();
            }
            else if (_sentSeq < InputSeq && _rewoundMs > double.MinValue)
            {
                Flush();
            }
            Polled?.Invoke();
            if (_isAckDue && Loop.NowMs - _ackedMs >= AckMs)
            {
                SendAcknowledging(new OutputAck
                {
                    InstanceId = Grant.InstanceId,
                    OutputSeq = _outputSeq,
                    AckedStateSeq = _stateSeq,
                    AckedTick = ReportTick?.Invoke() ?? 0,
                });
            }
        }

        internal void OnAttached(Attached attached)
        {
            if (!_isNumbered)
            {
                _isNumbered = true;
                Grant.Code = attached.Code;
                InputSeq += attached.AckedInputSeq;
                _inputs.ForEach(input => input.InputSeq += attached.AckedInputSeq);
                (_outputSeq, _stateSeq) = (attached.AckedOutputSeq, attached.AckedStateSeq);
            }
            if (Accept(attached.AckedInputSeq) && Loop.NowMs - _rewoundMs >= RewindMs)
            {
                Rewind();
            }
        }

        /// <summary>The game node sends an output after a gap again.</summary>
        internal void OnOutput(Output output)
        {
            if (Accept(output.AckedInputSeq) && output.OutputSeq == _outputSeq + 1)
            {
                _outputSeq++;
                Received?.Invoke(output);
            }
        }

        internal void OnState(State state)
        {
            if (Accept(state.AckedInputSeq))
            {
                _stateSeq = state.PreviousStateSeq <= _stateSeq ? Math.Max(_stateSeq, state.StateSeq) : _stateSeq;
                Received?.Invoke(state);
            }
        }

        internal void OnClosed(SeatClosed closed)
        {
            IsLeaving = true;
            Received?.Invoke(closed);
        }

        private bool Accept(long ackedInputSeq)
        {
            if (_isNumbered && _inputs.RemoveAll(input => input.InputSeq <= ackedInputSeq) > 0)
            {
                _values.RemoveRange(0, _values.Count - _inputs.Count);
                _progressMs = Loop.NowMs;
            }
            _isAckDue = _isNumbered;
            return _isNumbered;
        }

        private void Rewind()
        {
            (_sentSeq, _resentSeq, _rewoundMs) = (0, InputSeq, Loop.NowMs);
            Flush();
        }

        private void SendAcknowledging(Message message)
        {
            (_isAckDue, _ackedMs, message.EventSeq) = (false, Loop.NowMs, _session.EventSeq);
            _session.Connection.Send(message);
        }
    }
}
