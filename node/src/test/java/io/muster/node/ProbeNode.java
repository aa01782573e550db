package io.muster.node;

import io.aeron.driver.MediaDriver;
import io.muster.node.machine.Preflight;
import io.muster.node.peer.PeerAuthentication;
import io.muster.node.process.Node;
import io.muster.node.process.NodeProcess;
import io.muster.node.settings.NodeSettings;
import io.muster.node.settings.Settings;
import io.muster.node.thread.AeronLauncher;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;

import java.util.stream.IntStream;

/** A node that consists of a media driver only, for tests of its process. */
public final class ProbeNode implements Node
{
    private final NodeSettings node;
    private final String fails;
    private final int lines;
    private MediaDriver driver;

    ProbeNode(final Settings settings)
    {
        node = new NodeSettings(settings, "probe");
        fails = settings.text("probe.fails", "never", "never, start or later");
        lines = settings.count("probe.lines", 0, 0, 100_000, "warnings at the start");
    }

    public static void main(final String[] args)
    {
        NodeProcess.run(args, ProbeNode::new);
    }

    @Override
    public String start(final ErrorHandler onFailure)
    {
        Preflight.checkUdpPort(node.host, node.playPort);
        Preflight.checkDiskSpace(node.aeronDir, node.diskBytesMin);
        driver = AeronLauncher.launchDriver(node, PeerAuthentication.DISABLED, onFailure);
        IntStream.range(0, lines).forEach((i) -> System.err.println("muster: line " + i + "\nhint: none"));
        if ("start".equals(fails))
        {
            throw new IllegalStateException("a bug at the start");
        }
        if ("later".equals(fails))
        {
            new Thread(() -> onFailure.onError(new IllegalStateException("a bug in an agent"))).start();
        }
        return "probe " + node.nodeId;
    }

    @Override
    public void close()
    {
        CloseHelper.close(driver);
        System.out.println("closed");
    }
}
