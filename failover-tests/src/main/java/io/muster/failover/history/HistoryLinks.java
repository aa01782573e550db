package io.muster.failover.history;

import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import io.muster.node.capture.Capture;
import io.muster.node.link.LinkListener;
import io.muster.node.link.LinkSettings;
import io.muster.node.link.MasterLink;
import io.muster.node.link.NodeRegistration;
import io.muster.node.peer.PeerAuthentication;
import io.muster.node.settings.NodeSettings;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import io.muster.node.thread.AeronLauncher;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;

import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The media driver of a load, and the links of its nodes to the master. */
final class HistoryLinks implements AutoCloseable
{
    private static final int CAPACITY = 1_000_000;
    private static final String HOST = "127.0.0.1";

    final Aeron aeron;
    private final MediaDriver driver;
    private final HistorySettings settings;

    HistoryLinks(final HistorySettings settings, final ErrorHandler onFailure)
    {
        this.settings = settings;
        final Path memory = Path.of("/dev/shm");
        final Path base = Files.isDirectory(memory) ? memory : Path.of(System.getProperty("java.io.tmpdir"));
        final String dir = "muster-history-" + ProcessHandle.current().pid() + '-' + settings.firstNodeId;
        final NodeSettings node = nodeSettings(Map.of("node.aeronDir", base.resolve(dir).toString()));
        driver = AeronLauncher.launchDriver(
            node, new PeerAuthentication(node, new Counters(), System.err::println), onFailure);
        aeron = AeronLauncher.connect(node, onFailure);
    }

    private NodeSettings nodeSettings(final Map<String, String> more)
    {
        return new NodeSettings(settings(more), "history");
    }

    private Settings settings(final Map<String, String> more)
    {
        final Map<String, String> all = new HashMap<>(more);
        all.put("node.mtu", settings.mtu);
        all.put("master.members", settings.members);
        all.put(NodeSettings.CLUSTER_KEY_FILE, settings.clusterKeyFile);
        return Settings.of(null, all);
    }

    LinkSettings linkSettings(final int nodeId)
    {
        final Map<String, String> more = Map.of("node.id", Integer.toString(nodeId));
        return new LinkSettings(settings(more), nodeSettings(more));
    }

    /** Creates the link of a session node without player ports. */
    MasterLink sessionLink(final int nodeId, final LinkListener listener)
    {
        return link(nodeId, freeEndpoint(), new NodeRegistration.SessionPart(0, 0, ""), listener);
    }

    MasterLink gameLink(final int nodeId, final String eventEndpoint, final LinkListener listener)
    {
        return link(nodeId, eventEndpoint, new NodeRegistration.GamePart(
            List.of(new NodeRegistration.GameTypeOffer(OperationEncoder.GAME_TYPE, 1, settings.seatsMax))), listener);
    }

    private MasterLink link(
        final int nodeId,
        final String eventEndpoint,
        final NodeRegistration.RolePart role,
        final LinkListener listener)
    {
        final NodeRegistration registration = new NodeRegistration(CAPACITY, eventEndpoint, freeEndpoint(), role);
        return new MasterLink(linkSettings(nodeId), aeron, registration, listener, new Counters(),
            Capture.DISABLED.createRing());
    }

    static String freeEndpoint()
    {
        try (DatagramSocket socket = new DatagramSocket(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)))
        {
            return HOST + ':' + socket.getLocalPort();
        }
        catch (final SocketException ex)
        {
            throw new IllegalStateException(ex);
        }
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(aeron, driver);
    }
}
