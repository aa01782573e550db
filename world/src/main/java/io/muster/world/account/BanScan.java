package io.muster.world.account;

import io.muster.codecs.RestateBanEncoder;
import io.muster.world.link.Outbox;
import org.agrona.concurrent.EpochClock;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Restates all bans of the database to the master, once after each registration. So the master learns the bans that
 * an old log lacks, and those that a restored backup lacks. The commands need no reply: they are lost only with
 * the incarnation, and then the scan starts again.
 */
final class BanScan
{
    /** Commands of one sweep. */
    static final int BANS_MAX = 500;

    private static final long DONE = Long.MAX_VALUE;

    private final AtomicBoolean isWanted = new AtomicBoolean();
    private final AccountDatabase database;
    private final Outbox outbox;
    private final EpochClock clock;

    private CompletableFuture<Void> running = CompletableFuture.completedFuture(null);
    private volatile long afterId = DONE;
    private volatile long unsentId;

    BanScan(final AccountDatabase database, final Outbox outbox, final EpochClock clock)
    {
        this.database = database;
        this.outbox = outbox;
        this.clock = clock;
    }

    /** Any thread may call this method. */
    void restart()
    {
        isWanted.set(true);
    }

    /** Sends the bans of the next accounts, unless earlier commands wait for the link. Only the sweep calls this. */
    CompletableFuture<Void> advance()
    {
        if (running.isDone() && unsentId == 0)
        {
            if (isWanted.getAndSet(false))
            {
                afterId = 0;
            }
            if (afterId != DONE)
            {
                running = database.read(this::sendNext).thenAccept((lastId) -> afterId = lastId);
            }
        }

        return running;
    }

    private long sendNext(final AccountRows rows)
    {
        final AccountRows.BanPage page = rows.bannedAfter(afterId, clock.time(), BANS_MAX);
        final List<AccountRow> banned = page.accounts();

        unsentId = banned.isEmpty() ? 0 : banned.get(banned.size() - 1).id();
        banned.forEach((account) -> outbox.command((buffer, header) ->
        {
            if (account.id() == unsentId)
            {
                unsentId = 0;
            }

            return restating(account).encode(buffer, header);
        }));

        return page.lastId();
    }

    /** Sends the ban of one account, if it has a ban. The future fails while the database is away. */
    CompletableFuture<Void> restate(final long accountId)
    {
        return database.read((rows) -> rows.find(accountId)).thenAccept((account) ->
        {
            if (account != null && account.isBanned(clock.time()))
            {
                outbox.command(restating(account));
            }
        });
    }

    private static Outbox.Encoding restating(final AccountRow account)
    {
        return (buffer, header) -> new RestateBanEncoder().wrapAndApplyHeader(buffer, 0, header)
            .accountId(account.id()).untilMs(account.banUntilMs()).keyEpoch(account.keyEpoch()).limit();
    }
}
