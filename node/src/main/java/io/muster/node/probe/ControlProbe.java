package io.muster.node.probe;

import io.aeron.Aeron;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.aeron.driver.MediaDriver;
import io.aeron.exceptions.AeronException;
import io.aeron.logbuffer.Header;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.machine.Endpoint;
import io.muster.node.peer.PeerAuthentication;
import io.muster.node.settings.MasterMembers;
import io.muster.node.settings.NodeSettings;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import io.muster.node.thread.AeronLauncher;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Sends a command to the leader every 5 ms, as a client of the cluster, and measures how long the replies take. It
 * connects before the leader changes. Afterwards it sends the commands again that have no reply.
 */
public final class ControlProbe implements EgressListener, AutoCloseable
{
    private static final long POLL_NS = TimeUnit.MICROSECONDS.toNanos(200);
    private static final long LAST_REPLY_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long CONNECT_NS = TimeUnit.SECONDS.toNanos(5);
    /** Longer than an election, after which the client would close itself. */
    private static final long NEW_LEADER_NS = TimeUnit.SECONDS.toNanos(20);
    private static final String NETWORK = "aeron:udp?term-length=64k";

    private final ProbeCommands commands = new ProbeCommands();
    private final Thread thread = new Thread(this::run, "control-probe");
    private final MediaDriver driver;
    private final Aeron aeron;
    private final AeronCluster cluster;
    private volatile boolean isEnding;
    private volatile AeronException failure;

    /**
     * Connects to the masters, and starts to send.
     *
     * @param keyFile   contains the cluster's key.
     * @param aeronDir  for the buffers of the media driver; deleted at the end.
     * @param ownHost   an address of this machine that the masters reach.
     * @param members   in the format of the setting {@code master.members}.
     * @throws CodedException PROBE_FAILED.
     */
    public ControlProbe(final Path keyFile, final Path aeronDir, final String ownHost, final String members)
    {
        final NodeSettings settings = new NodeSettings(Settings.of(null, Map.of(
            NodeSettings.CLUSTER_KEY_FILE, keyFile.toString(),
            "node.host", ownHost,
            "node.term", "64k",
            "node.aeronDir", aeronDir.toString())), "console");
        final MasterMembers masters = MasterMembers.parse(members);
        masters.keepAddressesFresh();
        driver = AeronLauncher.launchDriver(
            settings, new PeerAuthentication(settings, new Counters(), System.err::println), (ignored) -> {});
        aeron = AeronLauncher.connect(settings, (ignored) -> {});
        try
        {
            cluster = AeronCluster.connect(new AeronCluster.Context()
                .aeron(aeron)
                .ownsAeronClient(false)
                .egressListener(this)
                .ingressChannel(NETWORK)
                .ingressEndpoints(masters.ingressEndpoints())
                .egressChannel(NETWORK + "|endpoint=" + Endpoint.of(ownHost, 0))
                .messageTimeoutNs(CONNECT_NS)
                .newLeaderTimeoutNs(NEW_LEADER_NS));
        }
        catch (final AeronException ex)
        {
            CloseHelper.quietCloseAll(aeron, driver);
            throw new CodedException(ErrorCode.PROBE_FAILED, "the leader does not reply to this console", ex);
        }
        thread.start();
    }

    private void run()
    {
        try
        {
            while (!isEnding)
            {
                commands.send(cluster, System.nanoTime());
                poll();
            }
            final long deadlineNs = System.nanoTime() + LAST_REPLY_NS;
            while (commands.unanswered() > 0 && System.nanoTime() - deadlineNs < 0)
            {
                commands.resend(cluster, System.nanoTime());
                poll();
            }
        }
        catch (final AeronException ex)
        {
            failure = ex;
        }
    }

    private void poll()
    {
        if (cluster.pollEgress() == 0)
        {
            LockSupport.parkNanos(POLL_NS);
        }
    }

    @Override
    public void onMessage(
        final long clusterSessionId,
        final long timestamp,
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final Header header)
    {
        commands.onReply(buffer, offset, length, System.nanoTime());
    }

    @Override
    public void onNewLeader(
        final long clusterSessionId, final long leadershipTermId, final int leaderMemberId, final String endpoints)
    {
        commands.onNewLeader();
    }

    /** Ends the measurement, after the last reply. @throws CodedException PROBE_FAILED. */
    public ProbeCommands end()
    {
        isEnding = true;
        try
        {
            thread.join();
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
        if (failure != null)
        {
            throw new CodedException(
                ErrorCode.PROBE_FAILED, "this console has lost its connection to the masters", failure);
        }
        return commands;
    }

    @Override
    public void close()
    {
        isEnding = true;
        LockSupport.unpark(thread);
        CloseHelper.quietCloseAll(thread::join, cluster, aeron, driver);
    }
}
