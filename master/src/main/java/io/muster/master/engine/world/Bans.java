package io.muster.master.engine.world;

import io.muster.codecs.BanRecordDecoder;
import io.muster.codecs.Capability;
import io.muster.codecs.ClusterSetting;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.feature.Feature;
import io.muster.master.engine.feature.Features;
import io.muster.master.engine.index.IndexDefinition;
import io.muster.master.engine.index.SortedIndex;
import io.muster.master.engine.index.tree.SortedCursor;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;

/**
 * The master's copy of bans. The database of accounts has all bans, and refuses the logins. The copy serves what an
 * account leaves behind in the master, such as scores. So a record stays only while a feature needs it, or for an hour
 * in which a game may still score for the account.
 * <p>
 * A full table forgets a record early, and the features keep what they have done for its ban. They undo that when the
 * ban is lifted or the account logs in.
 */
public final class Bans implements Feature
{
    public static final long CHECK_AFTER_MS = 60 * 60_000;

    /** Records that a tick checks. Further ones wait for the next tick. */
    private static final int CHECKED_MAX = 64;

    private static final TableDefinition BANS =
        new TableDefinition("bans", BanRecordDecoder.TEMPLATE_ID, BanRecordDecoder.BLOCK_LENGTH)
            .limit(ClusterSetting.MUTES_MAX)
            .times(2)
            .recordBytes(96)
            .firstLevel(Capability.SANCTIONS.level());
    private static final Field ACCOUNT = BANS.id("id", BanRecordDecoder.accountIdEncodingOffset(), Long.BYTES);
    private static final Field UNTIL_MS = BANS.number("until-ms", BanRecordDecoder.untilMsEncodingOffset(), Long.BYTES);
    private static final Field DUE_MS =
        BANS.internal("due-ms", BanRecordDecoder.dueMsEncodingOffset(), Long.BYTES, IndexDefinition.Kind.SORTED);

    private final SortedCursor cursor = new SortedCursor();
    private final Table table;
    private final Slab slab;
    private final SortedIndex byDueTime;
    private final UserDirectory users;
    private final Features features;
    private final LogClock clock;

    /** @param directories receives the table of bans. */
    public Bans(final Directories directories, final Features features, final LogClock clock)
    {
        table = directories.tables().add(BANS);
        slab = table.slab();
        byDueTime = (SortedIndex)table.index(IndexDefinition.Kind.SORTED, DUE_MS);
        users = directories.users();
        this.features = features;
        this.clock = clock;
    }

    public boolean has(final long accountId)
    {
        return lastsBeyond(accountId, clock.timestampMs());
    }

    /** True if an account may have a ban that is too old for this table or was forgotten, which no user has. */
    public boolean mayLack(final long accountId)
    {
        return table.isInLevel() && users.byAccount(accountId) == UserDirectory.NONE;
    }

    /** True if an account will still be banned at an epoch time. */
    public boolean lastsBeyond(final long accountId, final long timestampMs)
    {
        final int ban = slab.count() == 0 ? Slab.NONE : table.find(accountId);

        return ban != Slab.NONE && untilMs(ban) > timestampMs;
    }

    /** Adds, replaces or ends the ban of an account. @param untilMs an epoch time; a past time ends the ban. */
    public void set(final long accountId, final long untilMs)
    {
        if (!table.isInLevel() || accountId <= 0)
        {
            return;
        }

        final int known = table.find(accountId);
        if (known != Slab.NONE)
        {
            table.remove(known);
        }
        if (untilMs > clock.timestampMs())
        {
            add(accountId, untilMs);
        }
        features.onBanChanged(accountId, has(accountId));
        features.onBanSet(accountId, has(accountId));
    }

    /** Adds a ban that is not recent, if a feature needs it. */
    public void restate(final long accountId, final long untilMs)
    {
        if (features.needsBanOf(accountId))
        {
            set(accountId, untilMs);
        }
    }

    private void add(final long accountId, final long untilMs)
    {
        while (slab.isFull())
        {
            table.remove(firstDue());
        }
        final int ban = table.allocate();
        slab.put(ban, ACCOUNT, accountId);
        slab.put(ban, UNTIL_MS, untilMs == Long.MAX_VALUE ? 0 : untilMs);
        slab.put(ban, DUE_MS, nextCheckMs(ban));
        table.link(ban);
    }

    /** The database has admitted the login, so the account has no ban. */
    @Override
    public void onAccountLoggedIn(final int user)
    {
        if (table.find(users.accountId(user)) != Slab.NONE)
        {
            set(users.accountId(user), 0);
        }
        else if (table.isInLevel())
        {
            features.onBanChanged(users.accountId(user), false);
        }
    }

    @Override
    public void tick()
    {
        for (int i = 0; i < CHECKED_MAX && slab.count() > 0 && slab.get(firstDue(), DUE_MS) <= clock.timestampMs(); i++)
        {
            final int ban = firstDue();
            final long accountId = slab.get(ban, ACCOUNT);
            if (!has(accountId))
            {
                set(accountId, 0);
            }
            else if (features.needsBanOf(accountId))
            {
                table.put(ban, DUE_MS, nextCheckMs(ban));
            }
            else
            {
                table.remove(ban);
            }
        }
    }

    private int firstDue()
    {
        cursor.seek(byDueTime.tree(), 0, 0);

        return cursor.slot();
    }

    private long nextCheckMs(final int ban)
    {
        return Math.min(untilMs(ban), clock.timestampMs() + CHECK_AFTER_MS);
    }

    private long untilMs(final int ban)
    {
        return slab.get(ban, UNTIL_MS) == 0 ? Long.MAX_VALUE : slab.get(ban, UNTIL_MS);
    }
}
