package io.muster.game.store;

import io.muster.codecs.BalancesReportedDecoder;
import io.muster.codecs.LedgerReadDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.OwnerReadDecoder;
import io.muster.codecs.OwnerWrittenDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SlotsChangedDecoder;
import io.muster.game.Account;
import io.muster.game.Change;
import io.muster.game.runner.GameWrite;
import io.muster.game.spool.DiskAgent;
import io.muster.game.spool.Spool;
import io.muster.game.spool.SpoolEntry;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.status.Counters;
import org.agrona.DirectBuffer;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The duty cycle of the spool's thread. It starts no thread and reads only the given clocks, so a simulation can run it
 * step by step.
 * <p>
 * All writes that arrive during one sync share the next sync. A new spool is created only when the cluster has a store,
 * so a node of a cluster without world nodes needs no directory.
 */
public final class StoreAgent implements DiskAgent
{
    private static final int TASKS_MAX = 1_024;
    private static final long BUSY_TIMER_NS = TimeUnit.MILLISECONDS.toNanos(5);
    /** The interval of syncs that no write waits for, of attempts on a failing disk, and of the search for the age. */
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final WriteMessages messages = new WriteMessages();
    private final Set<Holding> held = new LinkedHashSet<>();
    private final List<Runnable> afterSync = new ArrayList<>();
    private final StoreChannel channel;
    private final StoreEnvironment environment;
    private final StoreCounters counters;
    private final WorldRoutes routes;
    private final LedgerWatches watches;
    /** These four are null until the spool is open. */
    private Spool spool;
    private OwnerWrites writes;
    private AccountLoads loads;
    private EarlierWrites earlier;
    private long nowNs;
    private long diskDueNs;
    private long ageDueNs;
    private long appendedBytes;
    private boolean isSyncDue;
    private boolean isDiskFailing;

    /**
     * Opens the spool if it exists, and queues its writes.
     *
     * @throws CodedException if that spool cannot be used.
     */
    public StoreAgent(final StoreChannel channel, final StoreEnvironment environment, final Counters counters)
    {
        this.channel = channel;
        this.environment = environment;
        this.counters = new StoreCounters(counters);
        this.counters.limitBytes.setRelease(environment.bytesMax());
        routes = new WorldRoutes(channel, environment.nodeId(), environment.epochClock().time());
        watches = new LedgerWatches(routes, (seat) -> writes.awaitsOutcome(seat));
        nowNs = environment.clock().nanoTime();
        diskDueNs = nowNs;
        ageDueNs = nowNs;
        if (environment.disk().exists())
        {
            try
            {
                open();
            }
            catch (final IOException ex)
            {
                throw ErrorCode.SPOOL_UNWRITABLE.exception("the spool cannot be opened: " + ex, ex);
            }
            publish();
        }
        channel.isServed = true;
    }

    /** The deferred releases of an earlier process follow its writes, unless a saved game continues the seat. */
    private void open() throws IOException
    {
        final List<SpoolEntry> recovered = new ArrayList<>();
        spool = new Spool(environment.disk(), environment.segmentBytes(), recovered);
        writes = new OwnerWrites(spool, routes, counters, environment, watches);
        loads = new AccountLoads(spool, routes, counters, this::hold, watches);
        channel.hasSpool = true;
        earlier = new EarlierWrites(spool, writes, recovered);
        if (!channel.isResuming)
        {
            earlier.releaseAll();
        }
        if (earlier.writeCount > 0)
        {
            environment.log().accept("writes in the spool from before the restart: " + earlier.writeCount);
        }
    }

    @Override
    public boolean hasTask()
    {
        return !channel.tasks.isEmpty();
    }

    @Override
    public long timerNs()
    {
        if (spool == null)
        {
            return Long.MAX_VALUE;
        }
        if (writes.isWaiting() || !loads.isEmpty())
        {
            return BUSY_TIMER_NS;
        }
        return spool.isDirty() || isDiskFailing || !watches.isEmpty() || !writes.outcomes.isEmpty() ?
            INTERVAL_NS : Long.MAX_VALUE;
    }

    /** Begins with the disk, so that the threads that this cycle wakes do not wait for a sync. */
    @Override
    public int doWork()
    {
        nowNs = environment.clock().nanoTime();
        int work = spool == null ? 0 : useDisk();
        for (int i = 0; i < TASKS_MAX && !channel.tasks.isEmpty(); i++)
        {
            channel.tasks.remove().accept(this);
            work++;
        }
        if (spool != null)
        {
            work += loads.poll(nowNs) + (channel.isResuming ? 0 : writes.send(nowNs) + watches.poll(nowNs));
            writes.outcomes.expire(nowNs);
            publish();
        }
        return work;
    }

    private int useDisk()
    {
        final boolean isIntervalOver = nowNs - diskDueNs >= 0;
        if (isDiskFailing && !isIntervalOver)
        {
            return 0;
        }
        try
        {
            final boolean hasReclaimed = spool.reclaim(isDiskFailing);
            isSyncDue |= hasReclaimed || isDiskFailing || writes.awaitsSync() || isIntervalOver && spool.isDirty();
            if (!isSyncDue)
            {
                spool.write();
                return 0;
            }
            sync();
            return 1;
        }
        catch (final IOException ex)
        {
            onDiskFailure(ex);
            return 0;
        }
        finally
        {
            nowNs = environment.clock().nanoTime();
        }
    }

    private void sync() throws IOException
    {
        spool.sync();
        writes.onSynced();
        counters.syncs.incrementRelease();
        diskDueNs = nowNs + INTERVAL_NS;
        isSyncDue = false;
        setDiskFailing(false);
        publish();
        channel.unsyncedBytes.addAndGet(-appendedBytes);
        appendedBytes = 0;
        afterSync.forEach(Runnable::run);
        afterSync.clear();
    }

    private void onDiskFailure(final Exception failure)
    {
        if (!isDiskFailing)
        {
            environment.log().accept(ErrorCode.SPOOL_UNWRITABLE.code() + " the spool cannot be written, so accounts " +
                "cannot play games that use the store; check game.spoolDir and its disk: " + failure);
        }
        setDiskFailing(true);
        diskDueNs = nowNs + INTERVAL_NS;
    }

    private void setDiskFailing(final boolean isFailing)
    {
        if (isDiskFailing && !isFailing)
        {
            environment.log().accept("the spool can be written again");
        }
        isDiskFailing = isFailing;
        counters.diskFailing.setRelease(isFailing ? 1 : 0);
    }

    private void publish()
    {
        if (!writes.isWaiting())
        {
            counters.oldestMs.setRelease(0);
        }
        else if (nowNs - ageDueNs >= 0)
        {
            ageDueNs = nowNs + INTERVAL_NS;
            counters.oldestMs.setRelease(Math.max(0, environment.epochClock().time() - writes.oldestMs()));
        }
        writes.publishGauges();
        channel.hasWaitingWrites = writes.isWaiting();
        channel.level = isDiskFailing ? SpoolLevel.PAUSED :
            SpoolLevel.of(writes.bytes(), environment.bytesMax(), counters.oldestMs.get());
        counters.level.setRelease(channel.level.ordinal());
    }

    void onMessage(final DirectBuffer message)
    {
        final int templateId = header.wrap(message, 0).templateId();
        if (templateId == SlotsChangedDecoder.TEMPLATE_ID)
        {
            routes.on(new SlotsChangedDecoder().wrapAndApplyHeader(message, 0, header));
            if (tryOpen())
            {
                writes.onTableChanged(nowNs);
                watches.onTableChanged();
            }
        }
        else if (templateId == BalancesReportedDecoder.TEMPLATE_ID)
        {
            watches.on(new BalancesReportedDecoder().wrapAndApplyHeader(message, 0, header));
        }
        else if (templateId == LedgerReadDecoder.TEMPLATE_ID)
        {
            watches.on(new LedgerReadDecoder().wrapAndApplyHeader(message, 0, header), nowNs);
        }
        else if (spool != null && templateId == OwnerReadDecoder.TEMPLATE_ID)
        {
            loads.on(new OwnerReadDecoder().wrapAndApplyHeader(message, 0, header), nowNs);
        }
        else if (spool != null && templateId == OwnerWrittenDecoder.TEMPLATE_ID)
        {
            writes.on(new OwnerWrittenDecoder().wrapAndApplyHeader(message, 0, header), nowNs);
        }
    }

    /** A spool that cannot be created holds no writes, so the node continues for visitors and other games. */
    private boolean tryOpen()
    {
        if (spool == null)
        {
            try
            {
                open();
                setDiskFailing(false);
            }
            catch (final IOException | CodedException ex)
            {
                onDiskFailure(ex);
            }
        }
        return spool != null;
    }

    void load(final Holding holding, final long[] collections, final boolean isWatching)
    {
        if (tryOpen())
        {
            final AccountLoad load = new AccountLoad(holding, collections, writes.hurry(holding.owner), isWatching);
            loads.start(load, nowNs);
            if (load.followsLedger())
            {
                watches.add(holding);
            }
        }
        else
        {
            counters.loadsFailed.incrementRelease();
            holding.client.replies.add(new StoreReply(holding, RefusalCode.STORE_BEHIND, null, null));
        }
    }

    private void hold(final Holding holding)
    {
        holding.storeId = routes.storeId;
        held.add(holding);
        share(holding, holding.isShared);
    }

    /**
     * Removes the deferred release of a seat that has a standby, or adds it. That release has the highest number, so
     * the store would take all writes of the standby for repetitions.
     */
    void share(final Holding holding, final boolean isShared)
    {
        holding.isShared = isShared;
        if (isShared)
        {
            removeDeferredRelease(holding);
        }
        else if (holding.deferredRelease == null && held.contains(holding))
        {
            holding.deferredRelease = append(holding, WriteMessages.LAST_NUMBER, List.of());
        }
    }

    private void removeDeferredRelease(final Holding holding)
    {
        if (holding.deferredRelease != null)
        {
            spool.remove(holding.deferredRelease);
            holding.deferredRelease = null;
        }
    }

    /** Runs a task when the spool's present contents are on the disk. */
    void afterSync(final Runnable task)
    {
        if (spool == null)
        {
            task.run();
        }
        else
        {
            afterSync.add(task);
            isSyncDue = true;
        }
    }

    /** Continues a seat of another node after its last write with an outcome. The later writes follow. */
    void adopt(final Holding holding, final long lastNumber, final boolean isHeld)
    {
        holding.lastNumber = lastNumber;
        holding.storeId = routes.storeId;
        if (isHeld)
        {
            hold(holding);
        }
        if (earlier != null)
        {
            earlier.continueSeat(holding);
        }
    }

    /** Releases the seats of the earlier process that no saved game has continued, and sends all writes. */
    void endResume()
    {
        channel.isResuming = false;
        if (earlier != null)
        {
            earlier.releaseAll();
        }
    }

    /** Continues to read the ledger for a seat of another node. @param account as the instance has it. */
    void watch(final Holding holding, final long entry, final Account account)
    {
        watches.add(holding).isStale = true;
        watches.start(holding, entry, account, nowNs);
    }

    /** Forgets a seat that another node continues. */
    void forget(final Holding holding)
    {
        watches.remove(holding);
        held.remove(holding);
    }

    void write(final Holding holding, final GameWrite write)
    {
        addNext(holding, write.changes(), write.number());
    }

    private void addNext(final Holding holding, final List<Change> changes, final long gameNumber)
    {
        if (!earlier.claim(holding, ++holding.lastNumber, gameNumber))
        {
            writes.add(append(holding, holding.lastNumber, changes), holding, gameNumber);
        }
    }

    /**
     * Ends a load, and spools a release if a ReadOwner may have been sent. The release has the seat's next number, and
     * not that of the deferred release, because the game may still write to a player who has left.
     */
    void release(final Holding holding)
    {
        watches.remove(holding);
        if (spool != null)
        {
            loads.cancel(holding);
        }
        if (held.remove(holding))
        {
            addNext(holding, List.of(), 0);
            removeDeferredRelease(holding);
        }
    }

    void releaseAll(final int worker)
    {
        if (spool != null)
        {
            held.stream().filter((holding) -> holding.client.worker == worker).forEach(watches::remove);
            held.removeIf((holding) -> holding.client.worker == worker && holding.isShared);
            Stream.concat(held.stream(), loads.holdings().stream()).filter((it) -> it.client.worker == worker).toList()
                .forEach(this::release);
        }
    }

    private SpoolEntry append(final Holding holding, final long number, final List<Change> changes)
    {
        return spool.append(holding.owner, holding.storeId, environment.epochClock().time(),
            number == WriteMessages.LAST_NUMBER, messages.encode(holding, number, changes));
    }

    void onAppended(final int bytes)
    {
        if (spool == null)
        {
            channel.unsyncedBytes.addAndGet(-bytes);
        }
        else
        {
            appendedBytes += bytes;
            isSyncDue = true;
        }
    }

    /** Returns the parked owners, those that were parked first. */
    public List<ParkedOwner> parked()
    {
        return spool == null ? List.of() : writes.parked();
    }

    /** Sends the first write of a parked owner again. @return the owner as it was, or nothing if it is not parked. */
    public List<ParkedOwner> retry(final long owner)
    {
        return spool == null ? List.of() : writes.retry(owner);
    }

    /** Drops the first write of a parked owner. @return the owner as it was, or nothing if it is not parked. */
    public List<ParkedOwner> skip(final long owner)
    {
        isSyncDue = spool != null;
        return spool == null ? List.of() : writes.skip(owner);
    }

    /** Syncs the last writes, which the next process sends. */
    @Override
    public void onClose()
    {
        try
        {
            while (!channel.tasks.isEmpty())
            {
                channel.tasks.remove().accept(this);
            }
            if (spool != null)
            {
                sync();
            }
            if (counters.writes.get() > 0)
            {
                environment.log().accept("writes left in the spool for the next start: " + counters.writes.get());
            }
        }
        catch (final IOException ex)
        {
            throw ErrorCode.SPOOL_UNWRITABLE.exception("the last writes are lost, since the spool cannot be written: " +
                ex, ex);
        }
        finally
        {
            environment.disk().close();
        }
    }

    @Override
    public String roleName()
    {
        return "game-spool";
    }
}
