package io.muster.world.store;

import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.metrics.MetricsText;
import io.muster.node.status.Counters;
import io.muster.world.sql.DatabaseException;
import io.muster.world.sql.DatabaseUrl;
import io.muster.world.sql.Schema;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.status.AtomicCounter;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * The store in one or more databases. It connects in the background, and again after each outage. Any number of nodes
 * may use the same databases.
 */
public final class DatabaseStore implements Store
{
    private static final long HOLDER_LOST_AFTER_MS = 60_000;
    private static final long FIRST_ATTEMPT_MS_MAX = 10_000;

    final ShardMap shards = new ShardMap();
    final SlotMover mover = new SlotMover(shards);
    final EpochClock clock;

    private final Router router = new Router(shards);
    private final DueSearch dueSearch = new DueSearch();
    private final CompletableFuture<Void> opened = new CompletableFuture<>();
    private final StoreSettings settings;
    private final EventOutlets outlets;
    private final StoreLog log;
    private final AtomicCounter shardsAway;
    private final ErrorHandler onFailure;

    private volatile IntSupplier level = () -> Schema.FIRST_LEVEL;
    private volatile long storeId;
    private volatile long locationId;
    private boolean isClosed;

    /**
     * @param lines     prints a line for the operator.
     * @param onFailure receives the reason why the store cannot be used at all, such as a wrong password.
     */
    public DatabaseStore(
        final StoreSettings settings,
        final EpochClock clock,
        final Counters counters,
        final Consumer<String> lines,
        final ErrorHandler onFailure)
    {
        this(settings, EventOutlets.NONE, clock, counters, lines, onFailure);
    }

    /** Creates a store that also queues events. */
    public DatabaseStore(
        final StoreSettings settings,
        final EventOutlets outlets,
        final EpochClock clock,
        final Counters counters,
        final Consumer<String> lines,
        final ErrorHandler onFailure)
    {
        this.settings = settings;
        this.outlets = outlets;
        this.clock = clock;
        this.onFailure = onFailure;
        shardsAway = counters.counter("store_away", "shards of the store that this node cannot use");
        log = new StoreLog(lines, settings.slowAfterMs());
        startShard(0, settings.url(), isCouchbase() ?
            new CouchbaseBackend(settings.url(), settings.password(), outlets, StoreSchema.SCHEMA, this::level) :
            new SqlBackend(settings.url(), settings.password(), 0, 0, outlets, this::level));
    }

    /** Sets the source of the feature level in force. Until then, the databases get no step of a later level. */
    public void followLevel(final IntSupplier inForce)
    {
        level = inForce;
    }

    private int level()
    {
        return level.getAsInt();
    }

    private boolean isCouchbase()
    {
        return settings.url().product() == DatabaseUrl.Product.COUCHBASE;
    }

    /**
     * Opens a store for a tool or a test, and waits for as long as its first shard is away.
     *
     * @throws CodedException if the store cannot be used.
     */
    public static DatabaseStore open(final DatabaseUrl url, final String password)
    {
        return new DatabaseStore(new StoreSettings(url, password, HOLDER_LOST_AFTER_MS, Long.MAX_VALUE),
            System::currentTimeMillis, new Counters(), System.err::println, (thrownByAwait) -> {}).awaitOpen();
    }

    /** Waits until the first shard has been reached. Closes the store and throws if it cannot be used. */
    public DatabaseStore awaitOpen()
    {
        try
        {
            opened.join();
            return this;
        }
        catch (final CompletionException ex)
        {
            close();
            throw CodedException.of(ex.getCause());
        }
    }

    /** Waits until the first shard has been reached or found away. Throws if the store cannot be used. */
    public void awaitFirstAttempt()
    {
        Await.within(FIRST_ATTEMPT_MS_MAX, () -> shards.get(0).availability() != Shard.Availability.OPENING);
        if (opened.isCompletedExceptionally())
        {
            awaitOpen();
        }
    }

    private void startShard(final int number, final DatabaseUrl url, final Backend backend)
    {
        final Shard shard = new Shard(number, url, backend, router, log, clock);
        shards.add(shard);
        shard.start(new ShardKeeper(this, shard), this::onFatal);
    }

    /** Starts the shards that have been added since the last call. */
    void readShardList()
    {
        final List<ShardRow> rows = first().database.read(ShardRow::readAll);
        synchronized (this)
        {
            for (int number = shards.all().size(); number <= rows.size() && !isClosed; number++)
            {
                final ShardRow row = rows.get(number - 1);
                final DatabaseUrl url = settings.url().resolve(row.url());
                startShard(number, url,
                    new SqlBackend(url, settings.password(), number, row.id(), outlets, this::level));
            }
        }
    }

    void onOpened(final Shard shard, final long id)
    {
        if (shard.number == 0 && storeId == 0)
        {
            locationId = shard.backend instanceof SqlBackend backend ? backend.database.locationId() : 0;
            storeId = id;
            opened.complete(null);
        }
    }

    synchronized void updateGauge()
    {
        shardsAway.set(shards.all().stream().filter(Shard::isAway).count());
    }

    void onFatal(final Throwable error)
    {
        opened.completeExceptionally(error);
        onFailure.onError(error);
    }

    /** Returns the random id that the store got when it was created, or 0 until it has been reached. */
    public long storeId()
    {
        return storeId;
    }

    /** Returns a number that tells an SQLite file from its copies; 0 for a server. Valid once there is a store id. */
    public long locationId()
    {
        return locationId;
    }

    @Override
    public CompletableFuture<WriteOutcome> write(final Write write)
    {
        return router.submit(new WriteOperation(write, settings.holderLostAfterMs()));
    }

    @Override
    public CompletableFuture<CommitOutcome> commit(final Commit commit)
    {
        return router.submit(new CommitOperation(commit, settings.holderLostAfterMs()));
    }

    @Override
    public CompletableFuture<List<Long>> dueOwners(final long beforeMs, final int ownersMax)
    {
        return dueSearch.find(shards.all(), beforeMs, ownersMax);
    }

    @Override
    public CompletableFuture<OwnerState> read(final Read read)
    {
        return router.submit(new ReadOperation(read, settings.holderLostAfterMs()));
    }

    @Override
    public CompletableFuture<List<LedgerEntry>> ledger(final long owner, final long beforeEntry, final int entriesMax)
    {
        return router.submit(new LedgerOperation(owner, beforeEntry, entriesMax));
    }

    @Override
    public CompletableFuture<ListOutcome> append(
        final ListKey list, final Retention retention, final List<NewEntry> entries)
    {
        return router.submit(new AppendOperation(list, retention, entries));
    }

    @Override
    public CompletableFuture<ListPage> page(final ListKey list, final ListRange range)
    {
        return router.submit(new PageOperation(list, range));
    }

    @Override
    public CompletableFuture<ListPage> find(final ListKey list, final long id)
    {
        return router.submit(new PageOperation(list, ListRange.NONE, id));
    }

    @Override
    public CompletableFuture<ListOutcome> replace(final ListKey list, final long number, final byte[] contents)
    {
        return router.submit(new ReplaceOperation(list, number, contents));
    }

    @Override
    public CompletableFuture<ListOutcome> markSeen(final ListKey list, final long number)
    {
        return router.submit(new SeenOperation(list, number));
    }

    @Override
    public CompletableFuture<Void> erase(final long owner)
    {
        final EraseOperation erasure = new EraseOperation(owner);
        return router.submit(erasure)
            .thenCompose((ignored) -> erasure.hasMoreRows ? erase(owner) : CompletableFuture.completedFuture(null));
    }

    /** Appends events to the queues of the first shard. Blocks. @throws DatabaseException if that shard is away. */
    public void appendEvents(final List<String> events)
    {
        if (shards.get(0).availability() != Shard.Availability.UP)
        {
            throw new DatabaseException(DatabaseException.Failure.AWAY, settings.url() + " is away", null);
        }
        shards.get(0).backend.events().append(events, clock.time());
    }

    /** Returns the queues of events of the shards that are up. */
    public List<EventQueue> eventQueues()
    {
        return shards.all().stream().filter((shard) -> shard.availability() == Shard.Availability.UP)
            .map((shard) -> shard.backend.events()).toList();
    }

    /**
     * Makes an empty database a shard, which has no slots until {@link #moveSlots}. Blocks, and may be repeated.
     *
     * @return the number of the shard.
     * @throws CodedException STORE_AWAY if a repeat may succeed; SHARD_REFUSED or a code for the URL or the database.
     */
    public int addShard(final String url)
    {
        final DatabaseUrl parsed = DatabaseUrl.parse("the URL of the shard", url);
        return operate(() ->
        {
            final int number = new ShardAdder(first(), settings.password().get()).add(parsed);
            readShardList();
            return number;
        });
    }

    /**
     * Moves a few slots towards an even distribution. Blocks; any node may call it until the result is done.
     *
     * @throws CodedException STORE_AWAY if a repeat may succeed.
     */
    public MoveProgress moveSlots()
    {
        first();
        return operate(mover::moveNext);
    }

    /**
     * Compares all balances with the ledger, which it reads completely. Blocks.
     *
     * @throws CodedException STORE_AWAY if a repeat may succeed.
     */
    public LedgerAudit audit()
    {
        return operate(() -> isCouchbase() ? ((CouchbaseBackend)shards.get(0).backend).audit() :
            new LedgerAuditor().audit(shards.all().stream().map((shard) -> (SqlBackend)shard.backend).toList()));
    }

    private <T> T operate(final Supplier<T> task)
    {
        if (storeId == 0)
        {
            throw ErrorCode.STORE_AWAY.exception("this node has not reached " + settings.url() + " yet");
        }
        try
        {
            if (!isCouchbase())
            {
                readShardList();
            }
            return task.get();
        }
        catch (final DatabaseException ex)
        {
            throw ErrorCode.STORE_AWAY.exception(ex.getMessage(), ex);
        }
    }

    private SqlBackend first()
    {
        if (shards.get(0).backend instanceof SqlBackend backend)
        {
            return backend;
        }
        throw ErrorCode.STORE_SHARDS_ITSELF.exception("Couchbase distributes " + settings.url() + " by itself");
    }

    /** Returns the databases of the shards that are known so far. */
    public List<DatabaseUrl> urls()
    {
        return shards.all().stream().map((shard) -> shard.url).toList();
    }

    /** Returns the state and the statistics of the shards, without asking a database. */
    public StoreStatus status()
    {
        return new StoreStatus(storeId, router.lanes.operations(), shards.slotsToMove(),
            shards.all().stream().map((shard) -> new StoreStatus.ShardStatus(shard.number, shard.url.toString(),
            shard.isAway(), shard.problem(), shards.slotsOf(shard.number),
            shard.statistics.status())).toList(), log.slowOperations());
    }

    /** Adds the metrics of the store. */
    public void writeTo(final MetricsText text)
    {
        text.metric("muster_store_queued", "operations of the store that wait or run").add(router.lanes.operations());
        text.metric("muster_store_overflows_total", "operations that failed because the queues of the store were full")
            .add(router.lanes.overflows());
        text.metric("muster_store_slow_total", "operations that took longer than store.slowAfter")
            .add(log.slowCount());
        for (final Shard shard : shards.all())
        {
            final String number = Integer.toString(shard.number);
            text.metric("muster_store_shard_away", "1 while a shard cannot be used")
                .add(shard.isAway() ? 1 : 0, "shard", number);
            text.metric("muster_store_shard_slots", "slots of a shard")
                .add(shards.slotsOf(shard.number), "shard", number);
            shard.statistics.writeTo(text, number);
        }
    }

    @Override
    public void close()
    {
        synchronized (this)
        {
            isClosed = true;
        }
        router.close();
        dueSearch.close();
        shards.all().forEach(Shard::close);
    }
}
