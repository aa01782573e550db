package io.muster.master.operator;

import io.aeron.Aeron;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.aeron.exceptions.AeronException;
import io.aeron.logbuffer.Header;
import io.aeron.security.NullCredentialsSupplier;
import io.muster.node.MonotonicEpochClock;
import io.muster.node.machine.Endpoint;
import io.muster.node.settings.MasterMembers;
import io.muster.node.settings.MasterMembers.Member;
import io.muster.node.time.RunClock;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

import java.nio.file.Path;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Writes messages into the log as a client of this replica's own cluster, because only an entry of the log reaches all
 * replicas alike. Any thread may use it, except the service's: it blocks while it connects.
 * <p>
 * A reply does not name its request, so a session carries one message at a time, and ends unless that message has got
 * its reply. Messages that follow each other closely reuse the sessions.
 */
public final class LogClient
{
    private static final long SEND_MAX_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long POLL_NS = TimeUnit.MICROSECONDS.toNanos(500);
    /** Half of the shortest {@code master.sessionTimeout}, so that no session needs a keep-alive. */
    private static final long IDLE_MAX_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final int SESSIONS_MAX = 16;
    /** Any credentials pass the {@code SessionGate} while nodes must wait. */
    private static final NullCredentialsSupplier OF_REPLICA = new NullCredentialsSupplier()
    {
        @Override
        public byte[] encodedCredentials()
        {
            return new byte[1];
        }
    };

    private final Semaphore permits = new Semaphore(SESSIONS_MAX);
    /** The session that was used last comes first. */
    private final Deque<LogSession> idle = new ConcurrentLinkedDeque<>();
    private final Path aeronDir;
    private final MasterMembers members;
    private final Member member;

    /** @param aeronDir of this replica's media driver. */
    public LogClient(final Path aeronDir, final MasterMembers members, final Member member)
    {
        this.aeronDir = aeronDir;
        this.members = members;
        this.member = member;
    }

    /**
     * Sends a message, and receives replies until a condition holds.
     *
     * @return false if there is no leader, or the condition does not hold within five seconds. The message may be in
     *         the log nevertheless.
     */
    public boolean send(
        final DirectBuffer message, final int length, final EgressListener replies, final BooleanSupplier isDone)
    {
        try
        {
            if (!permits.tryAcquire(SEND_MAX_NS, TimeUnit.NANOSECONDS))
            {
                return false;
            }
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            return false;
        }

        try
        {
            final LogSession used = idle.pollFirst();
            // A session may have been opened with a leader that has given way since then.
            return used != null && used.send(message, length, replies, isDone) ||
                (used == null || used.isOutdated) && open().send(message, length, replies, isDone);
        }
        catch (final AeronException | IllegalStateException ignored)
        {
            return false; // The leader may have changed, or this process is closing.
        }
        finally
        {
            permits.release();
        }
    }

    private LogSession open()
    {
        final LogSession session = new LogSession();
        session.aeron = Aeron.connect(new Aeron.Context()
            .aeronDirectoryName(aeronDir.toString())
            .epochClock(MonotonicEpochClock.INSTANCE)
            .nanoClock(RunClock.INSTANCE)
            .errorHandler((ignored) -> {}));
        try
        {
            session.cluster = AeronCluster.connect(new AeronCluster.Context()
                .aeron(session.aeron)
                .ownsAeronClient(false)
                .credentialsSupplier(OF_REPLICA)
                .egressListener(session)
                .ingressChannel("aeron:udp?term-length=64k")
                .ingressEndpoints(members.ingressEndpoints())
                .egressChannel("aeron:udp?term-length=64k|endpoint=" + Endpoint.of(member.host(), 0)));
            return session;
        }
        catch (final RuntimeException ex)
        {
            session.close();
            throw ex;
        }
    }

    private final class LogSession implements EgressListener
    {
        private Aeron aeron;
        private AeronCluster cluster;
        private EgressListener replies;
        private boolean isOutdated;
        private volatile long usedNs;

        boolean send(
            final DirectBuffer message, final int length, final EgressListener listener, final BooleanSupplier isDone)
        {
            replies = listener;
            final long deadlineNs = RunClock.INSTANCE.nanoTime() + SEND_MAX_NS;
            boolean isReplied = false;
            try
            {
                boolean isSent = false;
                while (!isReplied && !isOutdated && RunClock.INSTANCE.nanoTime() - deadlineNs < 0)
                {
                    isSent = isSent || cluster.offer(message, 0, length) > 0;
                    LockSupport.parkNanos(POLL_NS);
                    cluster.pollEgress();
                    isReplied = isSent && isDone.getAsBoolean();
                    isOutdated |= cluster.isClosed();
                }
                return isReplied;
            }
            finally
            {
                release(isReplied && !isOutdated);
            }
        }

        private void release(final boolean isReusable)
        {
            if (!isReusable)
            {
                close();
                return;
            }
            final long nowNs = RunClock.INSTANCE.nanoTime();
            usedNs = nowNs;
            idle.addFirst(this);
            CompletableFuture.delayedExecutor(IDLE_MAX_NS, TimeUnit.NANOSECONDS, Runnable::run).execute(() ->
            {
                if (usedNs == nowNs && idle.remove(this))
                {
                    close();
                }
            });
        }

        void close()
        {
            CloseHelper.quietCloseAll(cluster, aeron);
        }

        @Override
        public void onMessage(final long sessionId, final long timestamp, final DirectBuffer buffer, final int offset,
            final int length, final Header header)
        {
            replies.onMessage(sessionId, timestamp, buffer, offset, length, header);
        }

        @Override
        public void onNewLeader(final long sessionId, final long termId, final int leaderId, final String endpoints)
        {
            isOutdated = true;
        }
    }
}
