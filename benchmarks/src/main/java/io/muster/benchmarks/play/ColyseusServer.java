package io.muster.benchmarks.play;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.node.status.HttpCaller;

import javax.net.ssl.SSLContext;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static io.muster.node.text.PlainJson.JSON;

/** Installs Colyseus for Node.js or for Bun in a cache directory, and reserves seats with its matchmaker. */
final class ColyseusServer
{
    private static final List<String> NODE_PACKAGES = List.of("@colyseus/core@0.18.33", "@colyseus/ws-transport@0.18.4",
        "@colyseus/schema@5.0.53", "express@5.3.0", "ws@8.23.4");
    /** The transport for Bun does not exist for Colyseus 0.18. */
    private static final List<String> BUN_PACKAGES = List.of("bun@1.5.0", "@colyseus/core@0.17.51",
        "@colyseus/bun-websockets@0.17.11", "@colyseus/schema@4.0.31", "express@5.3.0");
    private static final String SERVER = "colyseus-server.mjs";
    private static final String ARENA = "colyseus-arena.mjs";
    private static final String MEADOW = "colyseus-meadow.mjs";
    private static final String GRID = "colyseus-grid.mjs";
    private static final String HERD = "colyseus-herd.mjs";
    private static final int NODE_VERSION_MIN = 22;
    private static final int INSTALL_TIMEOUT_S = 180;
    private static final int RESERVE_TIMEOUT_MS = 30_000;

    private final Path node;
    private final Path folder;
    private final boolean isOnBun;

    /** @param node the program of Node.js: a path, or a name on the PATH. */
    ColyseusServer(final Path node, final Path cache)
    {
        this(node.getParent() == null ? node : node.toAbsolutePath(),
            cache.toAbsolutePath().resolve("colyseus"), false);
    }

    private ColyseusServer(final Path node, final Path folder, final boolean isOnBun)
    {
        this.node = node;
        this.folder = folder;
        this.isOnBun = isOnBun;
    }

    /** Returns Colyseus on Bun, which has a directory of its own. Node.js only installs it. */
    ColyseusServer onBun()
    {
        return new ColyseusServer(node, folder.resolveSibling("colyseus-bun"), true);
    }

    /**
     * Installs the packages unless the cache has them. Returns the versions in use.
     *
     * @throws IOException with the reason why Colyseus cannot run here.
     */
    String install() throws IOException
    {
        Files.createDirectories(folder);
        final String version = run(List.of(node.toString(), "--version")).strip();
        if (!version.matches("v\\d{1,4}\\..*") || Integer.parseInt(version.split("[v.]")[1]) < NODE_VERSION_MIN)
        {
            throw new IOException(
                "it needs Node.js " + NODE_VERSION_MIN + " or later, not " + version + "; see --node");
        }
        final List<String> names = isOnBun ? BUN_PACKAGES : NODE_PACKAGES;
        final String packages = String.join(" ", names);
        final Path installed = folder.resolve("installed.txt");
        if (!Files.exists(installed) || !Files.readString(installed).equals(packages))
        {
            final Path npm = node.resolveSibling("npm");
            final List<String> command = new ArrayList<>(List.of(Files.exists(npm) ? npm.toString() : "npm", "install",
                "--prefix", folder.toString(), "--save-exact", "--legacy-peer-deps", "--ignore-scripts", "--no-audit"));
            command.addAll(names);
            run(command);
            Files.writeString(installed, packages);
        }
        for (final String name : List.of(SERVER, ARENA, MEADOW, GRID, HERD))
        {
            try (InputStream script = ColyseusServer.class.getResourceAsStream(name))
            {
                Files.write(folder.resolve(name), script.readAllBytes());
            }
        }
        return (isOnBun ? "Bun " : "Node.js ") + run(List.of(runtime(), "--version")).strip() + " " + packages;
    }

    /** npm runs no scripts here, so the program of Bun stays in the package for this platform. */
    private String runtime() throws IOException
    {
        if (!isOnBun)
        {
            return node.toString();
        }
        try (Stream<Path> platforms = Files.list(folder.resolve("node_modules/@oven")))
        {
            return platforms.sorted().findFirst().orElseThrow(() -> new IOException("Bun has no build for this system"))
                .resolve("bin/bun").toString();
        }
    }

    private String run(final List<String> command) throws IOException
    {
        final Path log = folder.resolve("install.log");
        final Process process = builder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
        process.onExit().completeOnTimeout(process, INSTALL_TIMEOUT_S, TimeUnit.SECONDS).join();
        if (process.isAlive() || process.exitValue() != 0)
        {
            process.destroyForcibly();
            throw new IOException(command.get(0) + " failed; see " + log);
        }
        return Files.readString(log);
    }

    ProcessBuilder command(final PlayServer server, final BenchCertificate tlsOrNull) throws IOException
    {
        final List<String> command = new ArrayList<>(List.of(runtime(), SERVER, server.playsMeadow() ? MEADOW : ARENA));
        if (tlsOrNull != null)
        {
            command.addAll(List.of(tlsOrNull.certFile.toString(), tlsOrNull.keyFile.toString()));
        }
        return builder(command);
    }

    /** Returns the command for the herd, without arguments. Parallel collections would cost more processor time. */
    ProcessBuilder herdCommand()
    {
        return builder(new ArrayList<>(List.of(node.toString(), "--single-threaded-gc", HERD)));
    }

    private ProcessBuilder builder(final List<String> command)
    {
        final ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
        builder.environment().put("NODE_ENV", "production");
        if (node.getParent() != null)
        {
            // npm runs on the first Node.js of the PATH.
            builder.environment().put("PATH", node.getParent() + File.pathSeparator + System.getenv("PATH"));
        }
        return builder;
    }

    /** All requests share one factory of sockets. Otherwise each would need a handshake, which stalls the players. */
    static ReferenceArenaClient.SeatReservation matchmaker(final SSLContext tlsOrNull)
    {
        final HttpCaller caller = new HttpCaller(RESERVE_TIMEOUT_MS, RESERVE_TIMEOUT_MS, null, Integer.MAX_VALUE,
            tlsOrNull == null ? null : tlsOrNull.getSocketFactory());
        return (port, room, seat) ->
        {
            final String address = (tlsOrNull == null ? "" : "s") + "://127.0.0.1:" + port;
            final JsonNode reply = JSON.readTree(caller.send("http" + address + "/matchmake/joinOrCreate/arena",
                Map.of("Content-Type", "application/json"),
                JSON.writeValueAsBytes(Map.of("room", "room-" + room, "seat", seat))).body());
            return URI.create("ws" + address + "/" + reply.path("processId").asText() + "/" +
                reply.path("roomId").asText() + "?sessionId=" + reply.path("sessionId").asText());
        };
    }

    @Override
    public String toString()
    {
        return isOnBun ? "Colyseus on Bun" : "Colyseus";
    }
}
