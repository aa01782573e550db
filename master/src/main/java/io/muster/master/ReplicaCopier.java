package io.muster.master;

import io.muster.master.seed.LogCopier;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.machine.Endpoint;
import io.muster.node.peer.PeerAuthentication;
import io.muster.node.settings.MasterMembers.Member;
import io.muster.node.settings.MasterMembers.ReplicaPort;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/**
 * Copies the newest snapshot of a running replica, and the log since, into a directory of their own. It uses the same
 * code as a replica that has lost its disk. Only committed entries are copied. The copier has its own media driver and
 * archive, and never becomes a member of the cluster.
 */
public final class ReplicaCopier
{
    /** The id of the copier, which no replica has by default. It only selects the copier's own address. */
    private static final int COPIER_ID = 9_999;
    private static final List<ErrorCode> DISK_ERRORS = List.of(ErrorCode.DISK_FULL, ErrorCode.DISK_FAILED);
    private static final int FIRST_PORT = 33_000;
    private static final int LAST_PORT = 60_000;
    private static final int PORT_TRIES = 100;

    private static final Path BUFFERS =
        Files.isWritable(Path.of("/dev/shm")) ? Path.of("/dev/shm") : Path.of(System.getProperty("java.io.tmpdir"));

    private final Path settingsFile;
    private final Member source;
    private final Consumer<String> warnings;

    /**
     * Creates a copier.
     *
     * @param settingsFile of any process of the cluster, which names the cluster's key.
     * @param source       replica to read from.
     * @param warnings     receives an error code and a sentence for the operator.
     */
    public ReplicaCopier(final Path settingsFile, final Member source, final Consumer<String> warnings)
    {
        this.settingsFile = settingsFile;
        this.source = source;
        this.warnings = warnings;
    }

    /**
     * Copies until a condition holds.
     *
     * @param dir        receives the directories {@code archive} and {@code cluster}.
     * @param isComplete receives the position up to which the log was copied; -1 while the snapshot is copied.
     * @throws CodedException COPY_STALLED if there is no progress for half a minute, or the code of another failure.
     */
    public void copy(final Path dir, final LongPredicate isComplete)
    {
        final MasterSettings settings = new MasterSettings(Settings.of(settingsFile, overrides(dir)));
        final AtomicReference<Throwable> failure = new AtomicReference<>();
        try (PeerAuthentication authentication = new PeerAuthentication(settings.node, new Counters(), warnings);
            Replica copier = new Replica(settings, authentication, (error) ->
            {
                // Aeron retries after other errors.
                if (DISK_ERRORS.contains(CodedException.of(error).error()))
                {
                    failure.compareAndSet(null, error);
                }
            }, (thrown) -> failure.compareAndSet(null, thrown)))
        {
            copier.launchArchive();
            new LogCopier(settings.archiveDir()).run(copier.backupContext(source), (position) ->
            {
                if (failure.get() != null)
                {
                    throw CodedException.of(failure.get());
                }
                return isComplete.test(position);
            });
        }
    }

    /** Returns small limits, because the copier has no engine. */
    private Map<String, String> overrides(final Path dir)
    {
        final String host = localHost();
        final Map<String, String> overrides = new HashMap<>();
        overrides.put("node.host", host);
        overrides.put("node.aeronDir", BUFFERS.resolve(
            "muster-" + System.getProperty("user.name") + "-backup-" + idOf(dir)).toString());
        overrides.put("node.diskMin", "0");
        overrides.put("master.members", source.memberId() + "=" + Endpoint.of(source.host(), source.basePort()) +
            "," + COPIER_ID + "=" + Endpoint.of(host, freePorts(host)));
        overrides.put("master.memberId", String.valueOf(COPIER_ID));
        overrides.put("master.dir", dir.toString());
        overrides.put("master.nodesMax", "2");
        overrides.put("master.usersMax", "1");
        overrides.put("master.instancesMax", "1");
        return overrides;
    }

    /** Returns the same id for all copies into one folder. So the next one deletes the buffers of a killed process. */
    private static String idOf(final Path dir)
    {
        return Integer.toHexString(dir.toAbsolutePath().normalize().getParent().hashCode());
    }

    /** Returns the address of this machine that the source can reach. */
    private String localHost()
    {
        try (DatagramSocket socket = new DatagramSocket())
        {
            socket.connect(new InetSocketAddress(source.host(), source.port(ReplicaPort.CONSENSUS)));
            return socket.getLocalAddress().getHostAddress();
        }
        catch (final IOException ex)
        {
            throw ErrorCode.COPY_STALLED.exception("there is no route to " + source.host(), ex);
        }
    }

    private static int freePorts(final String host)
    {
        for (int i = 0; i < PORT_TRIES; i++)
        {
            final int first = ThreadLocalRandom.current().nextInt(FIRST_PORT, LAST_PORT);
            if (isFree(host, first + ReplicaPort.CONSENSUS.ordinal()) &&
                isFree(host, first + ReplicaPort.ARCHIVE.ordinal()))
            {
                return first;
            }
        }
        throw ErrorCode.PORTS_TAKEN.exception("no free UDP ports on " + host);
    }

    private static boolean isFree(final String host, final int port)
    {
        try (DatagramSocket socket = new DatagramSocket(new InetSocketAddress(host, port)))
        {
            return socket.isBound();
        }
        catch (final IOException inUse)
        {
            return false;
        }
    }
}
