using System;
using System.Collections.Generic;
using System.Linq;
using System.Threading.Tasks;
using Muster.Protocol;

namespace Muster
{
    /// <summary>Finds and enters rooms and areas. docs/games/rooms.md and docs/games/rooms.md have the rules.</summary>
    public sealed class Rooms : Entries
    {
        private readonly Action<RefusalException> _onMismatch;

        internal Rooms(Session session, Func<NewSeat?> latest, Action<RefusalException> onMismatch)
            : base(session, latest, false) => _onMismatch = onMismatch;

        /// <summary>The game in which the player has a seat; null without a seat, and during a transfer.</summary>
        public string? GameName => Session.Seat?.Grant.GameType;

        /// <summary>
        /// Passes each room of a game to a listener: the present one, as after a restart, and each later one, whoever
        /// has asked for it. Types that do not fit are handled as by <see cref="CurrentAsync"/>, and raise
        /// <see cref="MusterClient.TravelFailed"/>. Dispose of the result to stop following.
        /// </summary>
        public IDisposable Follow<TState>(Game<TState> game, Action<Room<TState>> listener) where TState : class =>
            new RoomFollower<TState>(Session, game.Name, () => CurrentAsync(game), listener, _onMismatch);

        /// <summary>Returns the room of a game in which the player has a seat, as after a restart; or null.</summary>
        public async Task<Room<TState>?> CurrentAsync<TState>(Game<TState> game) where TState : class
        {
            Session.Versions.Announce(Session.Versions.Use(game));
            return Session.Seat?.Grant.GameType == game.Name ? await NewSeat.TakeAsync(Latest, game, true) : null;
        }

        /// <summary>Gives up the player's seat, also one that has no room because its types do not fit.</summary>
        public Task LeaveAsync() =>
            Session.Seat == null ? Task.CompletedTask : NewSeat.LeaveAsync(Session, Session.Seat);

        /// <summary>Watches a room without a seat.</summary>
        public Task<Room<TState>> SpectateAsync<TState>(Game<TState> game, long roomId) where TState : class =>
            AskAsync(game, new JoinRoom { InstanceId = roomId, IsSpectator = true });

        public async Task<Room<TState>> SpectateAsync<TState>(Game<TState> game, string code) where TState : class =>
            await AskAsync(game, new JoinRoom { Code = CodeOf(code), IsSpectator = true });

        /// <summary>Enters an area. A player that has a seat is transferred, if its game agrees.</summary>
        public Task<Room<TState>> EnterAsync<TState>(Game<TState> game, string area, byte[]? joinData = null)
            where TState : class => AskAsync(game, new Travel { Area = area, JoinData = OrEmpty(joinData) });

        /// <summary>Travels to a room, such as that of a friend.</summary>
        public Task<Room<TState>> EnterAsync<TState>(Game<TState> game, long roomId, byte[]? joinData = null)
            where TState : class => AskAsync(game, new Travel { InstanceId = roomId, JoinData = OrEmpty(joinData) });

        /// <summary>Reads the list of the rooms that fit the types of a game once, oldest first.</summary>
        public Task<IReadOnlyList<RoomListing>> FindAsync<TState>(Game<TState> game, RoomFilter? filter = null)
            where TState : class => FindAsync(Session.Versions.Use(game), filter);

        /// <summary>Reads the list of the rooms of a game once, oldest first.</summary>
        public async Task<IReadOnlyList<RoomListing>> FindAsync(string game, RoomFilter? filter = null)
        {
            filter ??= new RoomFilter();
            var rooms = new List<RoomListing>();
            for (bool hasMore = true; hasMore && rooms.Count < filter.RoomsMax;)
            {
                Task<RoomsFound> ReadAsync(long types) => Session.RequestAsync(new FindRooms
                {
                    GameType = game,
                    Types = types,
                    IncludesFull = filter.IncludesFull,
                    RoomsMax = filter.RoomsMax - rooms.Count,
                    Region = filter.Region,
                    AfterInstanceId = rooms.LastOrDefault()?.Id ?? 0,
                    Conditions = filter.Conditions.ConvertAll(it =>
                        new FindRoomsConditionsEntry { Field = it.Field, Test = it.Test, Low = it.Low,
                            High = it.High }),
                });
                RoomsFound page = await Session.Versions.AttemptAsync(game, ReadAsync);
                rooms.AddRange(page.Rooms.Select(it => new RoomListing(it.Room)));
                hasMore = page.HasMore && page.Rooms.Count > 0;
            }
            return rooms;
        }

        /// <summary>Watches the rooms that fit the types of a game.</summary>
        public RoomWatch Watch<TState>(Game<TState> game, RoomFilter? filter = null) where TState : class =>
            Watch(Session.Versions.Use(game), filter);

        public RoomWatch Watch(string game, RoomFilter? filter = null) =>
            new(Session, game, filter ?? new RoomFilter());
    }
}
