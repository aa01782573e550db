using System.Collections.Generic;
using System.Threading.Tasks;
using Muster.Protocol;

namespace Muster
{
    /// <summary>The scores of accounts. docs/games/leaderboards.md has the rules.</summary>
    public sealed class Leaderboards
    {
        private readonly Session _session;

        internal Leaderboards(Session session) => _session = session;

        /// <summary>Returns the running season of each leaderboard.</summary>
        public async Task<IReadOnlyList<LeaderboardsListedBoardsEntry>> ListAsync() =>
            (await _session.RequestAsync(new ListLeaderboards())).Boards;

        /// <summary>
        /// Reads a page of 1 to 100 entries. The season 0 is the running one; the cursor is a page's Next.
        /// </summary>
        public Task<LeaderboardRead> ReadAsync(string board, LeaderboardView view = LeaderboardView.Top,
            int entriesMax = 20, int season = 0, string cursor = "") => _session.RequestAsync(
            new ReadLeaderboard { Board = board, View = view, EntriesMax = entriesMax, Season = season,
                Cursor = cursor });
    }
}
