package io.muster.world.account;

import io.muster.codecs.RefusalCode;
import io.muster.node.error.CodedException;
import io.muster.node.status.Counters;
import io.muster.world.friend.FriendChanges;
import io.muster.world.link.Outbox;
import io.muster.world.mail.Mailer;
import io.muster.world.sql.Schema;
import io.muster.world.store.Store;
import io.muster.world.stream.EventPublisher;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.EpochClock;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/** The accounts of one world node: creates their parts, and repeats each second what is unfinished. */
public final class Accounts implements AutoCloseable
{
    /** The tables of the database of accounts. */
    public static final Schema SCHEMA = AccountTables.SCHEMA;

    private static final long SWEEP_MS = 1_000;

    private final ScheduledExecutorService sweeper =
        Executors.newSingleThreadScheduledExecutor(BoundedPool.daemons("accounts-sweep"));
    private final IdentityProviders providers;
    private final AccountDatabase database;
    private final Passwords passwords;
    private final MailedCodes codes;
    private final Revocations revocations;
    private final Deletions deletions;
    private final Renames renames;
    private final AccountEvents accountEvents;
    private final AccountChanges changes;
    private final AccountMessages messages;
    private final AccountOperations operations;

    private volatile AccountHooks hooks = AccountHooks.NONE;
    private long locationId;

    /**
     * Reads the files of the settings. The database counts as away until {@link #start}.
     *
     * @param warnings receives sentences for the log, on any thread.
     * @throws CodedException if a file or the URL cannot be used.
     */
    public Accounts(
        final AccountSettings settings,
        final Store store,
        final Outbox outbox,
        final EventPublisher events,
        final Counters counters,
        final EpochClock clock,
        final Consumer<String> warnings)
    {
        final NetworkLimit failures =
            new NetworkLimit(settings.networkFailuresMax, RefusalCode.GUESSES_TOO_MANY, clock);
        providers = new IdentityProviders(settings, failures, clock, warnings);
        database = new AccountDatabase(settings, counters, warnings);
        passwords = new Passwords(settings, database, failures, clock, counters);
        revocations = new Revocations(database, outbox, counters, new BanScan(database, outbox, clock));
        deletions = new Deletions(database, store, new FriendChanges(store, outbox), events, counters, () -> hooks);
        renames = new Renames(database, outbox, clock);
        accountEvents = new AccountEvents(database, events, clock);
        final Mailer mailer = new Mailer(settings.mail, clock, counters, warnings);
        changes = new AccountChanges(
            database, renames, accountEvents, new ChangeNotices(mailer, settings.mail.notice(), clock), clock);
        codes = new MailedCodes(settings, database, mailer, failures, clock);
        final PasswordResets resets = new PasswordResets(codes, changes, passwords, revocations);
        messages = new AccountAdapter(new Logins(settings, resets, providers, clock, () -> hooks),
            new AccountCalls(changes, passwords, providers, codes, clock, () -> hooks), revocations, deletions, outbox,
            new AccountCounters(counters, warnings), new StoredProfiles(database, clock));
        operations = new AccountOperations(changes, passwords, revocations, deletions, store, clock);
    }

    /** Sets the hooks, which need these accounts themselves. To be called before {@link #start}. */
    public Accounts use(final AccountHooks newHooks)
    {
        hooks = newHooks;
        return this;
    }

    /**
     * Opens the database, or waits for it in the background if it is away.
     *
     * @param onFailure receives the exception below if the database is first reached later.
     * @throws CodedException for a wrong password, a newer schema or foreign contents.
     */
    public Accounts start(final ErrorHandler onFailure)
    {
        database.reconnect();
        locationId = database.locationId();
        sweeper.scheduleWithFixedDelay(() ->
        {
            try
            {
                sweep();
            }
            catch (final RuntimeException ex)
            {
                onFailure.onError(ex);
            }
        }, SWEEP_MS, SWEEP_MS, TimeUnit.MILLISECONDS);
        return this;
    }

    /** Sets the source of the feature level in force. Until then, the database gets no step of a later level. */
    public void followLevel(final IntSupplier inForce)
    {
        database.followLevel(inForce);
    }

    /**
     * Reconnects, and continues revocations and deletions once the master has accepted the database. Its reads also
     * notice an outage while nobody logs in.
     */
    CompletableFuture<Void> sweep()
    {
        database.reconnect();
        return !database.isAccepted() ? CompletableFuture.completedFuture(null) :
            CompletableFuture.allOf(revocations.sendAll(), renames.sendAll(), accountEvents.sendOrphans(),
            Deletions.expire(changes), deletions.finishAll());
    }

    /** Returns the id of the database, or 0 until it has been reached. Any thread may call this method. */
    public long id()
    {
        return database.id();
    }

    /** Returns the number by which a copy of an SQLite file differs from the file; 0 for a server. */
    public long locationId()
    {
        return locationId;
    }

    /** True while the database, or a part of it, cannot be reached. Any thread may call this method. */
    public boolean isAway()
    {
        return database.hasOutage();
    }

    public AccountMessages messages()
    {
        return messages;
    }

    public AccountOperations operations()
    {
        return operations;
    }

    @Override
    public void close()
    {
        sweeper.shutdownNow();
        CloseHelper.closeAll(providers, codes, passwords, database);
    }
}
