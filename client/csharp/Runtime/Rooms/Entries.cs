using System;
using System.Linq;
using System.Threading.Tasks;
using Muster.Protocol;

namespace Muster
{
    /// <summary>The ways into a room, for one player or for a whole party.</summary>
    public abstract class Entries
    {
        private const int AttemptsMax = 4;

        private readonly Func<NewSeat?> _latest;
        private readonly bool _isForParty;

        private protected Entries(Session session, Func<NewSeat?> latest, bool isForParty) =>
            (Session, _latest, _isForParty) = (session, latest, isForParty);

        private protected Session Session { get; }

        private protected NewSeat? Latest => _latest();

        /// <summary>Joins an open room that was created with the same options, or creates one.</summary>
        public Task<Room<TState>> JoinOrCreateAsync<TState>(Game<TState> game, RoomOptions? options = null)
            where TState : class =>
            AskAgainAsync(game, (options ?? new RoomOptions()).ToRequest(game.Name, true, _isForParty));

        public Task<Room<TState>> CreateAsync<TState>(Game<TState> game, RoomOptions? options = null)
            where TState : class =>
            AskAsync(game, (options ?? new RoomOptions()).ToRequest(game.Name, false, _isForParty));

        public Task<Room<TState>> JoinAsync<TState>(Game<TState> game, long roomId, byte[]? joinData = null)
            where TState : class =>
            AskAsync(game,
                new JoinRoom { InstanceId = roomId, IsForParty = _isForParty, JoinData = OrEmpty(joinData) });

        public async Task<Room<TState>> JoinAsync<TState>(Game<TState> game, string code, byte[]? joinData = null)
            where TState : class =>
            await AskAsync(
                game, new JoinRoom { Code = CodeOf(code), IsForParty = _isForParty, JoinData = OrEmpty(joinData) });

        /// <summary>Returns a code as the master knows it. Case, blanks and hyphens do not matter.</summary>
        internal static string CodeOf(string typed)
        {
            string code = string.Concat(typed.Where(it => it != '-' && !char.IsWhiteSpace(it))).ToLowerInvariant();
            return code.Length == 6 && code.All(it => it is >= 'a' and <= 'z' or >= '0' and <= '9') ? code :
                throw new RefusalException(RefusalCode.CodeUnknown, "A code has six letters and digits");
        }

        private protected static byte[] OrEmpty(byte[]? bytes) => bytes ?? Array.Empty<byte>();

        private protected async Task<Room<TState>> AskAsync<TState>(Game<TState> game, IRequest<SeatGranted> request)
            where TState : class
        {
            SeatGranted seat =
                await Session.Versions.AttemptAsync(Session.Versions.Use(game), _ => Session.RequestAsync(request));
            return await NewSeat.TakeAsync(Latest?.RoomId == seat.InstanceId ? Latest : null, game);
        }

        /// <summary>Asks again if the master has chosen a room that has closed before its game could answer.</summary>
        private protected async Task<Room<TState>> AskAgainAsync<TState>(
            Game<TState> game, IRequest<SeatGranted> request) where TState : class
        {
            for (int attempt = 1; ; attempt++)
            {
                try
                {
                    return await AskAsync(game, request);
                }
                catch (RefusalException refusal) when (attempt < AttemptsMax && RefusalClass.LostRace(refusal.Code))
                {
                    continue;
                }
            }
        }
    }
}
