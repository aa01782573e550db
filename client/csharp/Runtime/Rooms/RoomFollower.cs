using System;
using System.Runtime.ExceptionServices;
using System.Threading.Tasks;
using Muster.Protocol;

namespace Muster
{
    /// <summary>Passes each room of one game to a listener, once the room has its state.</summary>
    internal sealed class RoomFollower<TState> : IDisposable where TState : class
    {
        private readonly Session _session;
        private readonly string _game;
        private readonly Func<Task<Room<TState>?>> _current;
        private readonly Action<Room<TState>> _listener;
        private readonly Action<RefusalException> _onMismatch;
        private Room<TState>? _last;
        private bool _isOn = true;

        internal RoomFollower(Session session, string game, Func<Task<Room<TState>?>> current,
            Action<Room<TState>> listener, Action<RefusalException> onMismatch)
        {
            (_session, _game, _current, _listener, _onMismatch) = (session, game, current, listener, onMismatch);
            session.Seated += OnSeated;
            session.Loop.Post(() => _ = TakeAsync());
        }

        public void Dispose()
        {
            _isOn = false;
            _session.Seated -= OnSeated;
        }

        private void OnSeated(Seat seat)
        {
            if (seat.Grant.GameType == _game)
            {
                _session.Loop.Post(() => _ = TakeAsync());
            }
        }

        private async Task TakeAsync()
        {
            try
            {
                if (await _current() is Room<TState> room && _isOn && room != _last)
                {
                    Notify(_last = room);
                }
            }
            catch (RefusalException refusal)
            {
                if (_isOn && refusal.Code == RefusalCode.TypesMismatch)
                {
                    _onMismatch(refusal);
                }
            }
        }

        /// <summary>
        /// The listener runs at once, before the room delivers its events. Its exception must leave Poll, and not end
        /// a task that nobody awaits.
        /// </summary>
        private void Notify(Room<TState> room)
        {
            try
            {
                _listener(room);
            }
            catch (Exception failure)
            {
                _session.Loop.Post(ExceptionDispatchInfo.Capture(failure).Throw);
            }
        }
    }
}
