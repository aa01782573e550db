using System;
using System.Collections.Generic;
using System.Linq;
using System.Threading.Tasks;
using Muster.Protocol;

namespace Muster
{
    /// <summary>A list of rooms that the session node keeps up to date. It outlives connections.</summary>
    public sealed class RoomWatch : IDisposable
    {
        private readonly SortedDictionary<long, RoomListing> _byId = new();
        private readonly Session _session;
        private readonly WatchRooms _query;
        private bool _isSubscribed;
        private bool _isDisposed;

        /// <summary>True while the types are compared after a refusal.</summary>
        private bool _isPaused;
        private int _refusals;

        internal RoomWatch(Session session, string game, RoomFilter filter)
        {
            _session = session;
            _query = new WatchRooms
            {
                CallId = session.Calls.NextId(),
                GameType = game,
                IncludesFull = filter.IncludesFull,
                RoomsMax = filter.RoomsMax,
                Region = filter.Region,
                Conditions = filter.Conditions.ConvertAll(it =>
                    new WatchRoomsConditionsEntry { Field = it.Field, Test = it.Test, Low = it.Low, High = it.High }),
            };
            _ = _query.Encode();
            session.Watches.Add(_query.CallId);
            Subscribe();
            session.Received += Receive;
            session.SecondPassed += Subscribe;
        }

        public event Action<IReadOnlyList<RoomListing>>? Changed;

        /// <summary>Raised when the watch has ended with a refusal.</summary>
        public event Action<RefusalException>? Failed;

        /// <summary>Oldest first; empty before the first change.</summary>
        public IReadOnlyList<RoomListing> Rooms { get; private set; } = Array.Empty<RoomListing>();

        public void Dispose()
        {
            _isDisposed = true;
            _session.Watches.Remove(_query.CallId);
            _session.Received -= Receive;
            _session.SecondPassed -= Subscribe;
            _session.Connection.Send(new UnwatchRooms { CallId = _query.CallId });
        }

        private void Subscribe()
        {
            if (!_isSubscribed && !_isPaused && !_isDisposed)
            {
                _query.Types = _session.Versions.Announce(_query.GameType);
                _session.Connection.Send(_query);
            }
        }

        private void Receive(Message message)
        {
            if (message is Welcome)
            {
                _isSubscribed = false;
                Subscribe();
            }
            else if (message.CallId == _query.CallId && message is RoomsChanged change)
            {
                OnChanged(change);
            }
            else if (message.CallId == _query.CallId && message is Refused refused)
            {
                _isSubscribed = false;
                if (!Calls.IsTemporary(refused.Code) && !_isPaused)
                {
                    _ = RecoverAsync(new RefusalException(refused.Code, refused.Sentence));
                }
            }
        }

        private async Task RecoverAsync(RefusalException cause)
        {
            try
            {
                _isPaused = true;
                await _session.Versions.RecoverAsync(_query.GameType, cause, ++_refusals);
                _isPaused = false;
                Subscribe();
            }
            catch (RefusalException refusal)
            {
                if (!_isDisposed)
                {
                    Dispose();
                    _session.Loop.Post(() => Failed.Raise(refusal));
                }
            }
        }

        private void OnChanged(RoomsChanged change)
        {
            (_isSubscribed, _refusals) = (true, 0);
            if (change.IsReset)
            {
                _byId.Clear();
            }
            change.Removed.ForEach(it => _byId.Remove(it.InstanceId));
            change.Rooms.ConvertAll(it => new RoomListing(it.Room)).ForEach(room => _byId[room.Id] = room);
            if (!change.HasMore)
            {
                Rooms = _byId.Values.ToList();
                _session.Loop.Post(() => Changed.Raise(Rooms));
            }
        }
    }
}
