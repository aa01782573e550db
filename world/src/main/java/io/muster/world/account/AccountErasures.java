package io.muster.world.account;

import io.muster.world.erasure.ErasureRecord;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Records the changes of accounts that a restore must not undo, and makes them again in a database that lacks them.
 * <p>
 * A restored database lacks only the end of each file, and changes are made again from the oldest on. So a file is
 * compared from its end, until the database has some of its changes.
 */
final class AccountErasures
{
    /** More than one, since concurrent changes reach a file in any order. */
    private static final int FOUND_MIN = 8;
    private static final int PROGRESS_STEP = 10_000;

    private final ErasureRecord record;
    private final Consumer<String> warnings;

    AccountErasures(final Path dir, final Consumer<String> warnings)
    {
        this.warnings = warnings;
        record = new ErasureRecord(dir, "accounts", AccountErasure.FIXED_NUMBERS, warnings);
    }

    /** Records a committed change. */
    void add(final AccountErasure erasure)
    {
        record.append(erasure.toNumbers());
    }

    /** Records the committed logout of one device, by the next {@link #flush}. */
    void addLogout(final long timeMs, final long accountId, final byte[] tokenHash)
    {
        record.appendLater(new AccountErasure(
            timeMs, accountId, 0, 0, false, false, false, AccountErasure.tagOf(tokenHash), List.of()).toNumbers());
    }

    void flush()
    {
        record.flush();
    }

    /** Blocks until a database has all changes. A failure is a {@code DatabaseException}. */
    void applyTo(final AccountBackend backend)
    {
        final boolean hasUndone = record.hasUndonePeriod();
        final List<AccountErasure> lacking = new ArrayList<>();
        record.read((entries) ->
        {
            int found = 0;
            for (int i = entries.size() - 1; i >= 0 && found < FOUND_MIN; i--)
            {
                final AccountErasure erasure = AccountErasure.of(entries.get(i));
                if (run(backend, false, (rows) -> erasure.isIn(rows, hasUndone)))
                {
                    found++;
                }
                else
                {
                    lacking.add(erasure);
                }
            }
        });

        lacking.sort(Comparator.comparingLong(AccountErasure::timeMs).thenComparingInt(AccountErasure::keyEpoch));
        int applied = 0;
        for (int i = 0; i < lacking.size(); i++)
        {
            final AccountErasure erasure = lacking.get(i);
            applied += run(backend, true, (rows) -> erasure.applyTo(rows, hasUndone)) ? 1 : 0;
            if ((i + 1) % PROGRESS_STEP == 0)
            {
                warnings.accept("checked " + (i + 1) + " of " + lacking.size() + " changes in the record of erasures");
            }
        }
        if (applied > 0)
        {
            warnings.accept("the accounts lacked " + applied + " change(s) of the record of erasures, and have them " +
                "again; see docs/operating/backup.md#what-outlives-a-restore");
        }
    }

    private static boolean run(
        final AccountBackend backend, final boolean isWrite, final Function<AccountRows, Boolean> work)
    {
        final AccountTransaction<Boolean> transaction = new AccountTransaction<>(work);
        backend.run(List.of(transaction), isWrite);
        transaction.complete();
        return transaction.future.join();
    }
}
