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

import static io.muster.node.text.PlainJson.JSON;

/** Installs the arena and the herd for Colyseus in a cache directory, and reserves seats with its matchmaker. */
final class ColyseusServer
{
    private static final List<String> PACKAGES = List.of("@colyseus/core@0.18.17", "@colyseus/ws-transport@0.18.4",
        "@colyseus/schema@5.0.34", "express@5.3.0", "ws@8.23.4");
    private static final String ARENA = "colyseus-arena.mjs";
    private static final String HERD = "colyseus-herd.mjs";
    private static final int NODE_VERSION_MIN = 22;
    private static final int INSTALL_TIMEOUT_S = 180;
    private static final int RESERVE_TIMEOUT_MS = 30_000;

    private final Path node;
    private final Path folder;

    /** @param node the program of Node.js: a path, or a name on the PATH. */
    ColyseusServer(final Path node, final Path folder)
    {
        this.node = node.getParent() == null ? node : node.toAbsolutePath();
        this.folder = folder.toAbsolutePath();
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
        final String packages = String.join(" ", PACKAGES);
        final Path installed = folder.resolve("installed.txt");
        if (!Files.exists(installed) || !Files.readString(installed).equals(packages))
        {
            final Path npm = node.resolveSibling("npm");
            final List<String> command = new ArrayList<>(List.of(Files.exists(npm) ? npm.toString() : "npm", "install",
                "--prefix", folder.toString(), "--save-exact", "--legacy-peer-deps", "--ignore-scripts", "--no-audit"));
            command.addAll(PACKAGES);
            run(command);
            Files.writeString(installed, packages);
        }
        for (final String name : List.of(ARENA, HERD))
        {
            try (InputStream script = ColyseusServer.class.getResourceAsStream(name))
            {
                Files.write(folder.resolve(name), script.readAllBytes());
            }
        }
        return "Node.js " + version + " " + packages;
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

    ProcessBuilder command()
    {
        return builder(List.of(node.toString(), ARENA));
    }

    ProcessBuilder command(final BenchCertificate tls)
    {
        return builder(List.of(node.toString(), ARENA, tls.certFile.toString(), tls.keyFile.toString()));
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

    static URI reserve(final int port, final int room, final int seat) throws IOException
    {
        return reserve(port, room, seat, null);
    }

    static URI reserve(final int port, final int room, final int seat, final SSLContext tlsOrNull) throws IOException
    {
        final String address = (tlsOrNull == null ? "" : "s") + "://127.0.0.1:" + port;
        final JsonNode reply = JSON.readTree(HttpCaller.of(RESERVE_TIMEOUT_MS).withTrust(tlsOrNull).send(
            "http" + address + "/matchmake/joinOrCreate/arena",
            Map.of("Content-Type", "application/json"),
            JSON.writeValueAsBytes(Map.of("room", "room-" + room, "seat", seat))).body());
        return URI.create("ws" + address + "/" + reply.path("processId").asText() + "/" +
            reply.path("roomId").asText() + "?sessionId=" + reply.path("sessionId").asText());
    }
}
