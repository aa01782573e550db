package io.muster.benchmarks.capture;

import io.muster.benchmarks.OpenResources;
import io.muster.benchmarks.ReplicaProcesses;
import io.muster.benchmarks.game.EchoGame;
import io.muster.benchmarks.game.EchoGameInstaller;
import io.muster.game.host.GameNode;
import io.muster.master.MasterNode;
import io.muster.node.ProgressDeadline;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.process.Node;
import io.muster.node.settings.Settings;
import io.muster.session.SessionNode;
import org.agrona.IoUtil;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A session node and a game node in this process, both with capture, and three masters in their own processes. */
final class BenchmarkNodes
{
    /**
     * At full speed each node captures about 30 MB a second, and the kernel can block a write for more than half a
     * second. The default ring lasts less than a third of a second at that rate.
     */
    static final int RING_MIB = 32;

    private static final Pattern TCP_PORT = Pattern.compile("tcpPort=(\\d+)");
    private static final String SECRET = "5e".repeat(32);
    private static final Map<String, String> NETWORK = Map.of("node.mtu", "8k");

    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private final OpenResources resources;
    private final Path dir;
    private final ReplicaProcesses masters;
    private final SessionNode session;
    private final GameNode game;
    private int tcpPort;

    /** Starts all nodes. They are not registered yet. */
    BenchmarkNodes(final OpenResources resources)
    {
        this.resources = resources;
        dir = temporaryFolder();
        masters = resources.add(new ReplicaProcesses(MasterNode.class, masterSettings()));
        session = start(SessionNode::new, sessionSettings(masters.members()));
        game = resources.add(new EchoGameInstaller(dir)).start(
            () -> start(GameNode::new, gameSettings(masters.members())));
    }

    int tcpPort()
    {
        return tcpPort;
    }

    void capture(final boolean on)
    {
        session.capture().setEnabled(on);
        game.capture().setEnabled(on);
    }

    /** Returns a time limit that is extended while the masters compute or log. */
    ProgressDeadline readyDeadline()
    {
        return masters.readyDeadline();
    }

    boolean areRegistered()
    {
        return session.counters().value("registered") == 1 && game.counters().value("registered") == 1;
    }

    long ofSession(final String counter)
    {
        return session.counters().value(counter);
    }

    long ofBoth(final String counter)
    {
        return session.counters().value(counter) + game.counters().value(counter);
    }

    /** @throws CodedException NODE_FAILED. */
    void requireAlive()
    {
        final Throwable thrown = failure.get();
        if (thrown != null)
        {
            throw ErrorCode.NODE_FAILED.exception("a node failed: " + thrown);
        }
        masters.requireAlive();
    }

    private Path temporaryFolder()
    {
        try
        {
            final Path folder = Files.createTempDirectory("muster-capture-");
            resources.add(() -> IoUtil.delete(folder.toFile(), true));
            return folder;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Returns settings for masters. Long idle sleeps leave the processors to the other nodes. */
    private static Map<String, String> masterSettings()
    {
        final Map<String, String> settings = new HashMap<>(NETWORK);
        settings.put("node.idleMax", "10ms");
        settings.put("master.leaderTimeout", "5s");
        settings.put("master.canvassTimeout", "10s");
        return settings;
    }

    private Map<String, String> sessionSettings(final String members)
    {
        final Map<String, String> settings = nodeSettings("session", members);
        settings.put("node.id", "1");
        settings.put("session.keyFile", keyFile().toString());
        settings.put("session.frameRate", "100000");
        settings.put("session.playRate", "100000");
        settings.put("session.byteRate", "256m");
        settings.put("session.inboundRing", "4m");
        settings.put("session.outboundRing", "16m");
        return settings;
    }

    private Map<String, String> gameSettings(final String members)
    {
        final Map<String, String> settings = nodeSettings("game", members);
        settings.put("node.id", "2");
        settings.put("game.types", EchoGame.NAME);
        settings.put("game.inputsMax", "1024");
        settings.put("game.outputsMax", "1m");
        settings.put("game.packetRing", "16m");
        return settings;
    }

    /** Returns settings with large buffers: a lost or rejected packet would be sent again after a second. */
    private Map<String, String> nodeSettings(final String name, final String members)
    {
        final Map<String, String> settings = new HashMap<>(NETWORK);
        settings.put("master.members", members);
        settings.put("node.term", "16m");
        settings.put("capture.dir", dir.resolve(name).toString());
        settings.put("capture.ring", RING_MIB + "m");
        // Allocations and processor time are measured by thread, so each agent needs one of its own.
        settings.put("node.threads", "spread");
        return settings;
    }

    private Path keyFile()
    {
        try
        {
            final Path file = Files.createFile(dir.resolve("session.key"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            return Files.writeString(file, SECRET);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private <T extends Node> T start(final Function<Settings, T> nodeOf, final Map<String, String> values)
    {
        final Settings settings = Settings.of(null, values);
        final T node = nodeOf.apply(settings);
        settings.rejectUnknown();
        settings.validate();
        resources.add(node);
        final Matcher port = TCP_PORT.matcher(node.start((thrown) -> failure.compareAndSet(null, thrown)));
        if (port.find())
        {
            tcpPort = Integer.parseInt(port.group(1));
        }
        return node;
    }
}
