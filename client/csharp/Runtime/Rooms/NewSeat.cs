using System.Collections.Generic;
using System.Threading.Tasks;
using Muster.Protocol;

namespace Muster
{
    /// <summary>A seat whose game the application has yet to name. It keeps what arrives until then.</summary>
    public sealed class NewSeat
    {
        private readonly Session _session;
        private readonly Seat _seat;
        private readonly List<Message> _unread = new();
        private object? _room;

        internal NewSeat(Session session, Seat seat)
        {
            (_session, _seat) = (session, seat);
            seat.Received += Keep;
        }

        public long RoomId => _seat.Grant.InstanceId;

        public string GameName => _seat.Grant.GameType;

        /// <summary>
        /// Returns the room, once it has its state. Add handlers at once: they get all that has arrived so far. Fails
        /// with TypesMismatch if the game lacks something that the types have.
        /// </summary>
        public async Task<Room<TState>> AsAsync<TState>(Game<TState> game) where TState : class
        {
            if (_room == null && game.Name == GameName)
            {
                _seat.Received -= Keep;
                _room = new Room<TState>(_session, _seat, game, _unread);
            }
            return game.Name == GameName && _room is Room<TState> room ? await room.ReadyAsync() :
                throw new RefusalException(RefusalCode.TypesMismatch, $"The room is of the game {GameName}");
        }

        /// <summary>
        /// Returns the room of a seat that was asked for. A seat that the client cannot use is given up.
        /// </summary>
        /// <param name="seat">Null if the player has none.</param>
        /// <param name="game">The types for the room.</param>
        /// <param name="isReported">True to keep such a seat if the application handles Outdated.</param>
        internal static async Task<Room<TState>> TakeAsync<TState>(
            NewSeat? seat, Game<TState> game, bool isReported = false)
            where TState : class
        {
            try
            {
                return await (seat ?? throw new RefusalException(RefusalCode.NotSeated)).AsAsync(game);
            }
            catch (RefusalException refusal) when (refusal.Code == RefusalCode.TypesMismatch)
            {
                if (!isReported || !await seat!._session.Versions.ReportSeatAsync(game.Name, refusal.Message))
                {
                    await LeaveAsync(seat!._session, seat._seat);
                }
                throw;
            }
        }

        internal static async Task LeaveAsync(Session session, Seat seat)
        {
            try
            {
                if (session.Seat == seat)
                {
                    seat.IsLeaving = true;
                    await session.RequestAsync(new Leave { InstanceId = seat.Grant.InstanceId });
                }
            }
            catch (RefusalException)
            {
                if (session.Seat == seat)
                {
                    seat.IsLeaving = false;
                    throw;
                }
            }
        }

        private void Keep(Message packet)
        {
            _unread.RemoveAll(it => it is State older && packet is State newer && older.Key == newer.Key);
            _unread.Add(packet);
        }
    }
}
