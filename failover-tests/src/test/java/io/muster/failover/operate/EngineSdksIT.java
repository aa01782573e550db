package io.muster.failover.operate;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.client.account.Credential;
import io.muster.failover.MusterProcess;
import io.muster.failover.fault.engine.EngineProject;
import io.muster.failover.node.TestCluster;
import io.muster.failover.node.TestPlayer;
import io.muster.failover.sdk.GodotProject;
import io.muster.failover.sdk.Sdks;
import io.muster.failover.shared.TavernJar;
import io.muster.node.Await;
import io.muster.operations.local.PortBlock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

import static io.muster.node.text.PlainJson.JSON;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Each SDK for engine servers, in a real process of {@code muster serve}. */
@Tag("engines")
@Tag("server")
class EngineSdksIT
{
    private static final List<String> PROBED = List.of(
        "seats 2", "KeyForged", "checked Ann", "loot axe", "loot axe", "declined NO_WEAPON", "left Ann", "ended");

    @TempDir
    private Path folder;

    @Test
    void shouldAnswerTheUnchangedSdkOfAgones() throws IOException
    {
        MusterProcess.assumeInstalled("npm");
        final Path build = Files.createDirectories(folder.resolve("game/agones"));
        for (final String file : List.of("package.json", "server.mjs"))
        {
            Files.copy(DevProject.ROOT.resolve("failover-tests/src/test/resources/agones/" + file),
                build.resolve(file));
        }
        GodotProject.succeed(build, List.of("npm", "install", "--ignore-scripts", "--no-audit", "--no-bin-links"));

        assertEquals(List.of("Reserved dust grüße true", "beta 12", "Allocated Ann", "ended"),
            outputOf("agones", true, "node", "server.mjs", "{port}"));
    }

    @Test
    void shouldServeAMatchInGodot() throws IOException
    {
        GodotProject.prepare(Files.createDirectories(folder.resolve("game")));

        assertEquals(PROBED, outputOf("godot", false,
            GodotProject.GODOT, "--headless", "--no-header", "-s", "test/engine_probe.gd", "--",
            passFile().toString()));
    }

    @Test
    void shouldServeAMatchInCSharp() throws IOException
    {
        MusterProcess.assumeInstalled("dotnet");
        final Path game = Files.createDirectories(folder.resolve("sdks"));
        assertTrue(new Sdks(game, new Operator(game), List.of(TavernJar.writeTo(game)), "dotnet").isBuilt("dotnet"));

        assertEquals(PROBED, outputOf("build", false,
            "dotnet", game.resolve("dotnet/Muster.Driver.dll").toString(), "--engine", passFile().toString()));
    }

    /** An isolated server reads no folder that only its owner can read. */
    private Path passFile() throws IOException
    {
        return Files.createDirectories(folder.resolve("passes")).resolve("pass");
    }

    /** Seats one player on a server, and returns all lines of that server. @param leaves true if the player leaves. */
    private List<String> outputOf(final String build, final boolean leaves, final String... command) throws IOException
    {
        EngineProject.in(folder.resolve("game")).with(EngineProject.DUEL,
            JSON.createObjectNode().put("folder", build).put("warm", 1).putPOJO("command", command).toString());
        try (PortBlock ports = PortBlock.claim(); OperatedServer server = new OperatedServer(folder))
        {
            server.start("game --first-port " + ports.port(0) + " --set game.enginePorts=" + ports.port(10) + "-" +
                ports.port(13)).awaitReady();
            try (TestCluster players = new TestCluster(server.operator.cluster()))
            {
                final TestPlayer ann = players.login("Ann", Credential.device(Credential.newDeviceSecret()));
                ann.player().rooms().create(EngineProject.DUEL);
                players.await(() -> !ann.state(0).isEmpty(), ann);
                final String name = server.operator.run("engines").replaceFirst("(?s).*\n(\\S+) +allocated.*", "$1");
                Files.move(Files.writeString(folder.resolve("draft"),
                    EngineProject.parse(ann.state(0)).path("pass").asText()), passFile());
                if (leaves)
                {
                    players.await(() -> server.log().contains("Allocated Ann"), ann);
                    ann.player().leave(ann.player().instanceId());
                }
                players.await(() -> ann.closed() != null, ann);
                final Supplier<JsonNode> shown =
                    () -> EngineProject.parse(server.operator.run("engines --json " + name));
                Await.until(Operator.COMMAND_S, server::log, () -> shown.get().path("state").asText().equals("ended"));
                assertEquals("", shown.get().path("failure").asText(), server::log);
                return shown.get().path("output").valueStream().map(JsonNode::asText).toList();
            }
        }
    }
}
