package io.muster.failover.history;

import io.muster.failover.history.record.History;
import io.muster.failover.history.record.Operation;
import io.muster.node.link.MasterLink;
import org.agrona.CloseHelper;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Clients of a running cluster that compete for names and seats, read from all replicas, and record every operation.
 * They are nodes on real links: session nodes with one user each, and a game node that removes users.
 * <pre>
 *     final HistoryLoad load = new HistoryLoad(settings);
 *     load.start();
 *     // ... inject faults ...
 *     final HistoryVerdict verdict = load.stop();
 *     load.close();
 * </pre>
 * Its own thread owns all fields that are not volatile.
 */
public final class HistoryLoad implements AutoCloseable
{
    private static final long READY_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long LAST_ANSWERS_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long STOP_MS = 180_000;
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(5);

    private final HistorySettings settings;
    private final HistoryLinks transport;
    private final History history = new History(System.nanoTime());
    private final List<HistoryClient> clients = new ArrayList<>();
    private final List<MasterLink> links = new ArrayList<>();
    private final List<Operation> atEnd = new ArrayList<>();
    private final HistoryGame game;
    private final ReplicaReader reader;
    private final IdleStrategy idleStrategy =
        new BackoffIdleStrategy(1, 1, TimeUnit.MICROSECONDS.toNanos(10), TimeUnit.MICROSECONDS.toNanos(500));
    private final Thread thread = new Thread(this::run, "history");
    private volatile boolean isStopping;
    private volatile boolean isReady;
    private volatile boolean isClosed;
    private volatile long acknowledged;
    private volatile Throwable failure;

    /** Creates the nodes; {@link #start} connects them. */
    public HistoryLoad(final HistorySettings settings)
    {
        this.settings = settings;
        transport = new HistoryLinks(settings, this::fail);
        final SplittableRandom random = new SplittableRandom(settings.seed);
        final int gameNode = settings.firstNodeId;
        final String gameEndpoint = HistoryLinks.freeEndpoint();
        game = new HistoryGame(history, random.split());
        final MasterLink gameLink = transport.gameLink(gameNode, gameEndpoint, game);
        game.useLink(gameLink);
        links.add(gameLink);
        reader = new ReplicaReader(transport.linkSettings(gameNode), transport.aeron, gameEndpoint);
        final long beginNs = System.nanoTime();
        for (int i = 1; i <= settings.clients; i++)
        {
            final HistoryClient client =
                new HistoryClient(history, new OperationGenerator(random.split()), reader, settings, beginNs);
            final MasterLink link = transport.sessionLink(settings.firstNodeId + i, client);
            client.useLink(link);
            links.add(link);
            clients.add(client);
        }
    }

    /**
     * Starts the load, and waits until every node is registered.
     *
     * @throws IllegalStateException if that takes longer than a minute.
     */
    public void start()
    {
        thread.start();
        final long deadlineNs = System.nanoTime() + READY_NS;
        while (!isReady)
        {
            failIfFailed();
            if (System.nanoTime() - deadlineNs >= 0)
            {
                throw new IllegalStateException("the master did not register the nodes of the history within a minute");
            }
            LockSupport.parkNanos(LOOK_NS);
        }
    }

    /** Number of acknowledged operations that change the state. */
    public long acknowledged()
    {
        return acknowledged;
    }

    /** Starts no more operations, waits for the pending ones, reads the final state, and checks the history. */
    public HistoryVerdict stop()
    {
        isStopping = true;
        join();
        failIfFailed();
        return new HistoryChecker(history.operations(), settings.seatsMax).check(atEnd, settings.acknowledgedMin,
            nodesLost());
    }

    private long nodesLost()
    {
        return game.timesLost() + clients.stream().mapToLong(HistoryClient::timesLost).sum();
    }

    /** All operations; call {@link #stop} first. */
    public List<Operation> operations()
    {
        return history.operations();
    }

    private void run()
    {
        try
        {
            while (!isStopping && !isClosed)
            {
                idleStrategy.idle(poll(history.operations().size() < settings.operationsMax));
            }
            final long deadlineNs = System.nanoTime() + LAST_ANSWERS_NS;
            while (!isClosed && !clients.stream().allMatch(HistoryClient::isIdle) && isBefore(deadlineNs))
            {
                idleStrategy.idle(poll(false));
            }
            readFinalState();
        }
        catch (final RuntimeException ex)
        {
            fail(ex);
        }
        finally
        {
            CloseHelper.quietClose(reader);
            CloseHelper.quietCloseAll(links);
        }
    }

    private int poll(final boolean isStartingNew)
    {
        final long nowNs = System.nanoTime();
        int work = game.poll(nowNs) + reader.poll(nowNs);
        if (!isReady)
        {
            clients.forEach((client) -> client.poll(nowNs, false));
            isReady = game.isReady() && clients.stream().allMatch(HistoryClient::isReady);
            return work;
        }
        for (final HistoryClient client : clients)
        {
            work += client.poll(nowNs, isStartingNew);
        }
        acknowledged = history.acknowledged();
        return work;
    }

    private void readFinalState()
    {
        final long position = links.stream().mapToLong(MasterLink::position).max().orElse(0);
        final FinalReads reads = new FinalReads(reader, position, HistoryChecker.expectedUsers(history.operations()));
        final long deadlineNs = System.nanoTime() + LAST_ANSWERS_NS;
        while (!isClosed && reads.remaining() > 0 && isBefore(deadlineNs))
        {
            reads.poll(System.nanoTime());
            idleStrategy.idle(poll(false));
        }
        if (reads.remaining() > 0)
        {
            throw new IllegalStateException(reads.remaining() + " users of the final state could not be read");
        }
        atEnd.addAll(reads.completed());
    }

    private static boolean isBefore(final long deadlineNs)
    {
        return System.nanoTime() - deadlineNs < 0;
    }

    private void fail(final Throwable reason)
    {
        failure = reason;
        isClosed = true;
    }

    private void failIfFailed()
    {
        if (failure != null)
        {
            throw new IllegalStateException("the history's clients failed", failure);
        }
    }

    private void join()
    {
        try
        {
            thread.join(STOP_MS);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
    }

    /** Ends the thread, whether the load was stopped or not. */
    @Override
    public void close()
    {
        isClosed = true;
        join();
        transport.close();
    }
}
