package io.muster.master.operator;

import io.aeron.Aeron;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.aeron.exceptions.AeronException;
import io.muster.node.MasterMembers;
import io.muster.node.MasterMembers.Member;
import io.muster.node.MonotonicEpochClock;
import io.muster.node.machine.Endpoint;
import org.agrona.DirectBuffer;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Writes messages into the log as a client of this replica's own cluster, because only an entry of the log reaches all
 * replicas alike. Any thread may use it, except the service's: it blocks while it connects.
 */
public final class LogClient
{
    private static final long SEND_MAX_NS = TimeUnit.SECONDS.toNanos(5);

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
        final Aeron.Context client = new Aeron.Context()
            .aeronDirectoryName(aeronDir.toString())
            .epochClock(MonotonicEpochClock.INSTANCE)
            .errorHandler((ignored) -> {});
        try (Aeron aeron = Aeron.connect(client);
            AeronCluster cluster = AeronCluster.connect(new AeronCluster.Context()
                .aeron(aeron)
                .ownsAeronClient(false)
                .egressListener(replies)
                .ingressChannel("aeron:udp?term-length=64k")
                .ingressEndpoints(members.ingressEndpoints())
                .egressChannel("aeron:udp?term-length=64k|endpoint=" + Endpoint.of(member.host(), 0))))
        {
            return send(cluster, message, length, isDone);
        }
        catch (final AeronException | IllegalStateException ignored)
        {
            return false; // The leader may have changed, or this process is closing.
        }
    }

    private static boolean send(
        final AeronCluster cluster, final DirectBuffer message, final int length, final BooleanSupplier isDone)
    {
        final long deadlineNs = System.nanoTime() + SEND_MAX_NS;
        boolean isSent = false;
        while (!(isSent && isDone.getAsBoolean()) && System.nanoTime() - deadlineNs < 0)
        {
            isSent = isSent || cluster.offer(message, 0, length) > 0;
            if (cluster.pollEgress() == 0)
            {
                Thread.yield();
            }
        }
        return isSent && isDone.getAsBoolean();
    }
}
