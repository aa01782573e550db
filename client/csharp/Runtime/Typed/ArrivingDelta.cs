using System.Collections.Generic;

namespace Muster.Typed
{
    /// <summary>The parts of the newest delta that has begun to arrive.</summary>
    internal sealed class ArrivingDelta
    {
        private readonly Dictionary<int, Runs> _parts = new();
        private int _base;

        /// <summary>0 until the last part has arrived.</summary>
        private int _count;

        internal int Tick { get; private set; }

        internal void Add(int tick, int baseTick, int number, bool isLast, Runs part)
        {
            if (tick < Tick)
            {
                return;
            }
            if (tick != Tick || baseTick != _base)
            {
                (Tick, _base, _count) = (tick, baseTick, 0);
                _parts.Clear();
            }
            _parts[number] = part;
            _count = isLast ? number + 1 : _count;
        }

        /// <summary>Applies the delta, and returns true, if it is complete and advances the slots of a tick.</summary>
        internal bool ApplyTo(Slots slots, int slotsTick)
        {
            if (_count == 0 || _parts.Count < _count || _base > slotsTick || Tick <= slotsTick)
            {
                return false;
            }
            slots.BeginDelta();
            Slots target = _base == 0 ? new Slots(slots.Values.Length) : slots;
            for (int i = 0; i < _count; i++)
            {
                _parts[i].TakeAll(target);
            }
            for (int slot = 0; target != slots && slot < slots.Values.Length; slot++)
            {
                slots.Set(slot, target.Values[slot]);
            }
            _parts.Clear();
            return true;
        }
    }
}
