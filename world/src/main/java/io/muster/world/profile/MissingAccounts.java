package io.muster.world.profile;

import io.muster.codecs.BooleanType;
import io.muster.codecs.CheckInviteeDecoder;
import io.muster.codecs.InviteeCheckedEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RevokeAccountEncoder;
import io.muster.world.link.FoundRecords;
import io.muster.world.link.Outbox;
import io.muster.world.link.ReadRefusal;
import io.muster.world.link.RecordSearch;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Keeps accounts that do not exist out of the master, which accepts any id. Such an id comes from a player, from a game
 * that scores long after a deletion, or from masters and databases that a restore has left with different ages.
 */
public final class MissingAccounts
{
    private static final long PAGE_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long FAILURE_PAUSE_NS = TimeUnit.SECONDS.toNanos(5);

    private static final List<Column> SCANNED = List.of(new Column("users", "account"), new Column("members", "id"),
        new Column("guild-offers", "account"), new Column("scores", "account"));

    private final AtomicBoolean isScanWanted = new AtomicBoolean();
    private final Profiles profiles;
    private final Outbox outbox;

    /** The next page of the scan; null while no scan runs. */
    private Place place;
    private CompletableFuture<Place> step;
    private long stepNs;

    private record Column(String table, String name)
    {
    }

    /** @param after null for the first page of a table. */
    private record Place(int column, FoundRecords.NextPage after)
    {
    }

    public MissingAccounts(final Profiles profiles, final Outbox outbox)
    {
        this.profiles = profiles;
        this.outbox = outbox;
    }

    /** An invitation passes while the database is away. Its entry in the feed leads to {@link #removeSoon}. */
    public void on(final CheckInviteeDecoder packet)
    {
        final int nodeId = packet.nodeId();
        final long connectionId = packet.connectionId();
        final long accountId = packet.accountId();
        profiles.missingAmong(List.of(accountId)).exceptionally((away) -> List.of()).thenAccept((missing) ->
            outbox.send(nodeId, (buffer, header) -> new InviteeCheckedEncoder().wrapAndApplyHeader(buffer, 0, header)
                .connectionId(connectionId).accountId(accountId)
                .isMissing(missing.isEmpty() ? BooleanType.FALSE : BooleanType.TRUE).limit()));
    }

    /** Has the master treat the missing ones of some accounts as deleted. The future fails in an outage. */
    public CompletableFuture<Void> remove(final List<Long> accountIds)
    {
        return profiles.missingAmong(accountIds)
            .thenAccept((missing) -> missing.forEach((id) -> outbox.command((buffer, header) ->
                new RevokeAccountEncoder().wrapAndApplyHeader(buffer, 0, header).commandId(0).accountId(id)
                    .keyEpoch(Integer.MAX_VALUE).code(RefusalCode.OWNER_DELETED).banUntilMs(0)
                    .isClosed(BooleanType.FALSE).limit())));
    }

    /** Like {@link #remove}, for a caller that cannot wait for an outage to end. */
    public void removeSoon(final long accountId)
    {
        remove(List.of(accountId)).exceptionally((away) ->
        {
            restartScan();
            return null;
        });
    }

    /** Starts a scan of all accounts in the master. Any thread may call this method. */
    public void restartScan()
    {
        isScanWanted.set(true);
    }

    /** Checks the next page of the scan when it is due. Only the agent calls this method. */
    public void poll(final long nowNs)
    {
        if (isScanWanted.compareAndSet(true, false))
        {
            place = new Place(0, null);
            step = CompletableFuture.completedFuture(place);
        }
        if (place != null && step.isDone() &&
            Math.abs(nowNs - stepNs) >= (step.isCompletedExceptionally() ? FAILURE_PAUSE_NS : PAGE_PAUSE_NS))
        {
            stepNs = nowNs;
            place = step.isCompletedExceptionally() ? place : step.join();
            step = place == null ? null : check(place);
        }
    }

    private CompletableFuture<Place> check(final Place at)
    {
        final Column column = SCANNED.get(at.column);
        final RecordSearch search = new RecordSearch(column.table).columns(column.name);
        return outbox.queries().find(at.after == null ? search : search.after(at.after)).thenCompose((page) ->
            remove(page.records().stream().map((it) -> it.path(column.name).asLong()).filter((id) -> id > 0).toList())
                .thenApply((ignored) -> page.next() != null ? new Place(at.column, page.next()) :
                    at.column + 1 < SCANNED.size() ? new Place(at.column + 1, null) : null))
            .exceptionallyCompose((error) ->
                ReadRefusal.codeOf(error, RefusalCode.NONE) == RefusalCode.CONTINUATION_EXPIRED ?
                    check(new Place(at.column, null)) : CompletableFuture.failedFuture(error));
    }
}
