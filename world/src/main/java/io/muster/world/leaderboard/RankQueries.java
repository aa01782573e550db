package io.muster.world.leaderboard;

import io.muster.codecs.BooleanType;
import io.muster.codecs.FindGuildRosterEncoder;
import io.muster.codecs.FindLeaderboardsEncoder;
import io.muster.codecs.FindScoresEncoder;
import io.muster.codecs.GuildRosterFoundDecoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.LeaderboardView;
import io.muster.codecs.LeaderboardsFoundDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ScoresFoundDecoder;
import io.muster.codecs.leaderboard.LeaderboardLimits;
import io.muster.world.link.ReadRefusal;
import io.muster.world.link.ReplicaQueries;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * The queries to the replicas. Each returns what fits into one result.
 *
 * @param needsAll false for a caller that merges the parked scores of a closed season by itself.
 */
record RankQueries(ReplicaQueries queries, boolean needsAll)
{
    /** Accounts that fit into one query. */
    private static final int ACCOUNTS_MAX = 48;

    /** Members that fit into one result. */
    private static final short MEMBERS_MAX = 50;

    /** The entries that a query selects. @param accounts for FRIENDS. @param before for AROUND. */
    record ScoreSelection(LeaderboardView view, long accountId, List<Long> accounts, int before)
    {
        static final ScoreSelection TOP = new ScoreSelection(LeaderboardView.TOP, 0, List.of(), 0);
    }

    /** Returns the leaderboards after an id. @param board the only one to read, or 0 for all. */
    CompletableFuture<List<Leaderboard>> boards(final long board, final long afterId)
    {
        return queries.send((buffer, header, head) -> new FindLeaderboardsEncoder()
            .wrapAndApplyHeader(buffer, 0, header).queryId(head.queryId()).position(head.position()).userId(0)
            .nodeId(head.nodeId()).board(board).afterId(afterId).limit()).thenCompose(this::withLaterBoards);
    }

    private CompletableFuture<List<Leaderboard>> withLaterBoards(final DirectBuffer result)
    {
        final LeaderboardsFoundDecoder found =
            new LeaderboardsFoundDecoder().wrapAndApplyHeader(result, 0, new MessageHeaderDecoder());
        final List<Leaderboard> boards = new ArrayList<>();
        long lastId = 0;
        for (final LeaderboardsFoundDecoder.BoardsDecoder row : found.boards())
        {
            lastId = row.recordId();
            boards.add(new Leaderboard(Keyword.text(row.board()), row.scoreOperator(), row.order(), row.subOrder(),
                row.schedule(), row.zone(), row.rewards(), row.season(), row.startsMs(), row.endsMs(), row.total(),
                Math.max(0, row.parked()), row.archiveId()));
        }
        return found.hasMore() != BooleanType.TRUE ? CompletableFuture.completedFuture(boards) :
            boards(Keyword.NONE, lastId).thenApply((later) -> Stream.concat(boards.stream(), later.stream()).toList());
    }

    /** Returns the members of an account's guild behind a cursor, or none for an account without a guild. */
    CompletableFuture<List<Long>> guildMembers(final long accountId, final long afterNumber)
    {
        return queries.send((buffer, header, head) -> new FindGuildRosterEncoder()
            .wrapAndApplyHeader(buffer, 0, header).queryId(head.queryId()).position(head.position()).userId(0)
            .nodeId(head.nodeId()).guildId(0).accountId(accountId).afterNumber(afterNumber).membersMax(MEMBERS_MAX)
            .limit())
            .thenCompose((result) -> withLaterMembers(accountId, result))
            .exceptionallyCompose((error) -> ReadRefusal.codeOf(error, RefusalCode.NONE) == RefusalCode.GUILD_UNKNOWN ?
                CompletableFuture.completedFuture(List.of()) : CompletableFuture.failedFuture(error));
    }

    private CompletableFuture<List<Long>> withLaterMembers(final long accountId, final DirectBuffer result)
    {
        final GuildRosterFoundDecoder page =
            new GuildRosterFoundDecoder().wrapAndApplyHeader(result, 0, new MessageHeaderDecoder());
        final List<Long> members = new ArrayList<>();
        page.ranks().forEach(GuildRosterFoundDecoder.RanksDecoder::sbeSkip);
        page.members().forEach((member) -> members.add(member.accountId()));
        return page.afterNumber() == 0 ? CompletableFuture.completedFuture(members) :
            guildMembers(accountId, page.afterNumber())
                .thenApply((later) -> Stream.concat(members.stream(), later.stream()).toList());
    }

    /** Returns entries without names. Many accounts take several queries, whose results are merged. */
    CompletableFuture<ScorePage> scores(
        final long board, final ScoreSelection selection, final ScoreCursor cursor, final int entriesMax)
    {
        final int count = Math.min(entriesMax, LeaderboardLimits.FOUND_ENTRIES_MAX);
        final List<Long> accounts = selection.accounts();
        if (accounts.size() <= ACCOUNTS_MAX)
        {
            return send(board, selection, cursor, count);
        }
        final ScoreSelection first = new ScoreSelection(selection.view(), 0, accounts.subList(0, ACCOUNTS_MAX), 0);
        final ScoreSelection others =
            new ScoreSelection(selection.view(), 0, accounts.subList(ACCOUNTS_MAX, accounts.size()), 0);
        return send(board, first, cursor, count).thenCompose((page) -> scores(board, others, new ScoreCursor(
            page.season(), cursor.rank(), cursor.value(), cursor.subValue(), cursor.sequence()), count)
            .thenApply((other) -> merge(page, other, count)));
    }

    private static ScorePage merge(final ScorePage page, final ScorePage other, final int count)
    {
        final List<ScoreEntry> all = Stream.concat(page.entries().stream(), other.entries().stream())
            .sorted(Comparator.comparingInt(ScoreEntry::rank)).toList();
        return page.with(
            all.subList(0, Math.min(count, all.size())), all.size() > count || page.hasMore() || other.hasMore());
    }

    private CompletableFuture<ScorePage> send(
        final long board, final ScoreSelection selection, final ScoreCursor cursor, final int count)
    {
        return queries.send((buffer, header, head) ->
        {
            final FindScoresEncoder query = new FindScoresEncoder().wrapAndApplyHeader(buffer, 0, header)
                .queryId(head.queryId()).position(head.position()).userId(0).nodeId(head.nodeId())
                .season(cursor.season()).board(board).accountId(selection.accountId()).afterValue(cursor.value())
                .afterSequence(cursor.sequence()).afterSubValue(cursor.subValue()).entriesMax((short)count)
                .entriesBefore((short)selection.before()).view(selection.view())
                .needsAll(needsAll ? BooleanType.TRUE : BooleanType.FALSE);
            final FindScoresEncoder.AccountsEncoder rows = query.accountsCount(selection.accounts().size());
            selection.accounts().forEach((accountId) -> rows.next().accountId(accountId));
            return query.limit();
        }).thenApply((result) -> pageOf(board, result));
    }

    private static ScorePage pageOf(final long board, final DirectBuffer result)
    {
        final ScoresFoundDecoder found =
            new ScoresFoundDecoder().wrapAndApplyHeader(result, 0, new MessageHeaderDecoder());
        final List<ScoreEntry> entries = new ArrayList<>();
        found.entries().forEach((row) -> entries.add(new ScoreEntry(row.rank(), row.accountId(), "", row.value(),
            row.subValue(), row.timeMs(), row.instanceId(), row.tick(), row.sequence())));
        return new ScorePage(
            Keyword.text(board), found.season(), found.startsMs(), found.endsMs(), found.total(), entries, "")
            .with(entries, found.hasMore() == BooleanType.TRUE);
    }
}
