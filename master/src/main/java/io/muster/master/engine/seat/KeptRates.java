package io.muster.master.engine.seat;

import io.muster.codecs.Capability;
import io.muster.codecs.KeptRatesRecordDecoder;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.directory.UserFields;
import io.muster.master.engine.feature.Feature;
import io.muster.master.engine.index.IndexDefinition;
import io.muster.master.engine.index.SortedIndex;
import io.muster.master.engine.index.tree.SortedCursor;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;

/**
 * Passes the rates of new rooms and of wrong codes from a user to the next user of the same account, or of the same
 * name of a visitor. So a new login gains nothing. A record stays until that login, or until both rates have recovered.
 */
public final class KeptRates implements Feature
{
    /** Beyond this number the record that would end first is forgotten. */
    private static final int RECORDS_MAX = 16_384;
    /** Records that a tick removes. Further ones wait for the next tick. */
    private static final int REMOVED_MAX = 256;
    /** Keeps the keys of visitors positive, and above the ids of accounts. */
    private static final long VISITOR = 1L << 62;

    private static final TableDefinition RATES =
        new TableDefinition("kept-rates", KeptRatesRecordDecoder.TEMPLATE_ID, KeptRatesRecordDecoder.BLOCK_LENGTH)
            .limit(RECORDS_MAX)
            .recordBytes(104)
            .firstLevel(Capability.SANCTIONS.level());
    private static final Field PLAYER = RATES.id("id", KeptRatesRecordDecoder.playerKeyEncodingOffset(), Long.BYTES);
    private static final Field CREATES_UNTIL_MS =
        RATES.number("creates-ms", KeptRatesRecordDecoder.createsUntilMsEncodingOffset(), Long.BYTES);
    private static final Field GUESSES_UNTIL_MS =
        RATES.number("guesses-ms", KeptRatesRecordDecoder.guessesUntilMsEncodingOffset(), Long.BYTES);
    private static final Field DUE_MS =
        RATES.internal("due-ms", KeptRatesRecordDecoder.dueMsEncodingOffset(), Long.BYTES, IndexDefinition.Kind.SORTED);

    private final SortedCursor cursor = new SortedCursor();
    private final Table table;
    private final Slab slab;
    private final SortedIndex byDueTime;
    private final UserDirectory users;
    private final RoomCodes codes;
    private final LogClock clock;

    /** @param directories receives the table of kept rates. */
    public KeptRates(final Directories directories, final RoomCodes codes, final LogClock clock)
    {
        table = directories.tables().add(RATES);
        slab = table.slab();
        byDueTime = (SortedIndex)table.index(IndexDefinition.Kind.SORTED, DUE_MS);
        users = directories.users();
        this.codes = codes;
        this.clock = clock;
    }

    @Override
    public void onUserRemoved(final int user)
    {
        final long guessesUntilMs = codes.removeGuesses(user);
        final long dueMs = Math.max(guessesUntilMs, users.replies().createsUntilMs(user));
        if (!table.isInLevel() || dueMs <= clock.nowMs() || keyOf(user) == 0 || table.find(keyOf(user)) != Slab.NONE)
        {
            return;
        }

        if (slab.isFull())
        {
            table.remove(firstDue());
        }
        final int slot = table.allocate();
        slab.put(slot, PLAYER, keyOf(user));
        slab.put(slot, CREATES_UNTIL_MS, users.replies().createsUntilMs(user));
        slab.put(slot, GUESSES_UNTIL_MS, guessesUntilMs);
        slab.put(slot, DUE_MS, dueMs);
        table.link(slot);
    }

    @Override
    public void onVisitorLoggedIn(final int user)
    {
        onAccountLoggedIn(user);
    }

    @Override
    public void onAccountLoggedIn(final int user)
    {
        final int slot = slab.count() == 0 ? Slab.NONE : table.find(keyOf(user));
        if (slot != Slab.NONE)
        {
            users.replies().setCreatesUntilMs(user, slab.get(slot, CREATES_UNTIL_MS));
            codes.restoreGuesses(user, slab.get(slot, GUESSES_UNTIL_MS));
            table.remove(slot);
        }
    }

    @Override
    public void tick()
    {
        for (int i = 0; i < REMOVED_MAX && slab.count() > 0 && slab.get(firstDue(), DUE_MS) <= clock.nowMs(); i++)
        {
            table.remove(firstDue());
        }
    }

    /** Returns 0 for a visitor whose session node has sent no key of its name. */
    private long keyOf(final int user)
    {
        final long nameKey = UserFields.ratingKey(users, user);

        return nameKey == 0 ? users.accountId(user) : (nameKey | VISITOR) & Long.MAX_VALUE;
    }

    private int firstDue()
    {
        cursor.seek(byDueTime.tree(), 0, 0);

        return cursor.slot();
    }
}
