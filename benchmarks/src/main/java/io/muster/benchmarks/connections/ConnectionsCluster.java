package io.muster.benchmarks.connections;

import io.muster.benchmarks.OpenResources;
import io.muster.benchmarks.ReplicaProcesses;
import io.muster.benchmarks.game.EchoGame;
import io.muster.benchmarks.game.EchoGameInstaller;
import io.muster.game.host.GameNode;
import io.muster.master.MasterNode;
import io.muster.node.error.ErrorCode;
import io.muster.node.settings.Settings;
import org.agrona.IoUtil;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

/** Three masters and the measured session node, each in its own process, and a game node in this one. */
final class ConnectionsCluster
{
    private static final String SECRET = "5e".repeat(32);

    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private final Map<String, String> nodeSettings;
    private final ReplicaProcesses masters;
    private final SessionNodeProcess session;

    /**
     * Starts all nodes.
     *
     * @param connections      limit of connections of the session node.
     * @param heartbeatSeconds heartbeat interval of the session node.
     * @param nodeSettings     settings of all nodes.
     */
    ConnectionsCluster(
        final OpenResources resources,
        final int connections,
        final int heartbeatSeconds,
        final Map<String, String> nodeSettings)
    {
        this.nodeSettings = nodeSettings;
        final Path dir = temporaryFolder(resources);
        // The machine is busy, which may delay a leader's heartbeats.
        masters = resources.add(new ReplicaProcesses(
            MasterNode.class, with(Map.of("master.leaderTimeout", "5s", "master.canvassTimeout", "10s"))));
        session = resources.add(new SessionNodeProcess(sessionSettings(dir, connections, heartbeatSeconds)));
        resources.add(new EchoGameInstaller(dir)).start(() -> startGame(resources));
    }

    SessionNodeProcess session()
    {
        return session;
    }

    /** @throws io.muster.node.error.CodedException NODE_FAILED when a process or the game node has ended. */
    void requireAlive()
    {
        session.requireAlive();
        if (failure.get() != null)
        {
            throw ErrorCode.NODE_FAILED.exception("the game node failed: " + failure.get());
        }
        masters.requireAlive();
    }

    private GameNode startGame(final OpenResources resources)
    {
        final Settings settings = Settings.of(null,
            with(Map.of("master.members", masters.members(), "node.id", "2", "game.types", EchoGame.NAME)));
        final GameNode game = new GameNode(settings);
        settings.rejectUnknown();
        settings.validate();
        resources.add(game).start((thrown) -> failure.compareAndSet(null, thrown));
        return game;
    }

    private Map<String, String> sessionSettings(final Path dir, final int connections, final int heartbeatSeconds)
    {
        final String limit = Integer.toString(connections);
        final Map<String, String> settings = new HashMap<>(nodeSettings);
        settings.put("master.members", masters.members());
        settings.put("node.id", "1");
        settings.put("session.keyFile", keyFile(dir).toString());
        settings.put("session.connectionsMax", limit);
        settings.put("session.addressConnectionsMax", limit);
        settings.put("session.keyConnections", "0");
        settings.put("session.lateMax", "0ms");
        settings.put("session.heartbeat", heartbeatSeconds + "s");
        return settings;
    }

    private Map<String, String> with(final Map<String, String> settings)
    {
        final Map<String, String> all = new HashMap<>(settings);
        all.putAll(nodeSettings);
        return all;
    }

    private static Path keyFile(final Path dir)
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

    private static Path temporaryFolder(final OpenResources resources)
    {
        try
        {
            final Path folder = Files.createTempDirectory("muster-connections-");
            resources.add(() -> IoUtil.delete(folder.toFile(), true));
            return folder;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
