using System;
using System.Collections.Generic;

namespace Muster.Typed
{
    /// <summary>The recent states of a game, and the moment between two of them that a player is shown.</summary>
    internal sealed class Timeline<TState>
    {
        private const int StatesMax = 64;

        /// <summary>
        /// The game sends nothing while nothing changes, so a change after a pause took at most this long.
        /// </summary>
        private const int ChangeTicksMax = 3;

        /// <summary>The share by which the clock follows a late state. It follows an early state at once.</summary>
        private const double LateWeight = 0.02;

        private readonly List<(int Tick, TState State)> _states = new();
        private readonly double _ticksPerMs;

        /// <summary>The tick that arrives at the time 0.</summary>
        private double _offset = double.MinValue;

        internal Timeline(double ticksPerMs) => _ticksPerMs = ticksPerMs;

        internal void Add(int tick, TState state, double nowMs)
        {
            double offset = tick - nowMs * _ticksPerMs;
            _offset = offset > _offset || _offset - offset > StatesMax ? offset :
                _offset + (offset - _offset) * LateWeight;
            _states.RemoveRange(0, _states.Count == StatesMax ? 1 : 0);
            _states.Add((tick, state));
        }

        /// <summary>Returns the tick, with a fraction, whose state would arrive at a time.</summary>
        internal double TickAt(double timeMs) => timeMs * _ticksPerMs + _offset;

        /// <summary>
        /// Returns a number of the state at a tick. It never goes beyond the last state, across the jump of an entity,
        /// or back to an earlier entity with the same id.
        /// </summary>
        internal float? ValueAt(double tick, Func<TState, float?> select)
        {
            int later = _states.Count;
            while (later > 0 && _states[later - 1].Tick > tick)
            {
                later--;
            }
            (int Tick, TState State) from = _states[Math.Max(0, later - 1)];
            (int Tick, TState State) to = _states[Math.Min(later, _states.Count - 1)];
            (float? first, long fromBirths, long fromLives) = Lives.Trace(select, from.State);
            (float? second, long toBirths, long toLives) = Lives.Trace(select, to.State);
            (float? last, long lastBirths, _) = Lives.Trace(select, _states[^1].State);
            int ticks = Math.Min(to.Tick - from.Tick, ChangeTicksMax);
            return last != null && toBirths != lastBirths ? last :
                first == null || second == null || ticks == 0 || fromBirths != toBirths ? second ?? first :
                fromLives != toLives ? first : second - (second - first) * (float)Math.Min(1, (to.Tick - tick) / ticks);
        }
    }
}
