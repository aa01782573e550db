package io.muster.failover.fault.engine;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static io.muster.node.text.PlainJson.JSON;
import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * A project with {@link StandInServer}s. It has the engine server and the queue {@code duel}, the Java game and the
 * queue {@code plain}, and a service that counts results and calls.
 */
public record EngineProject(Path root)
{
    public static final String DUEL = "duel";
    static final String PLAIN = "plain";

    private static final String SOURCE = """
        package engines;

        import io.muster.game.Saved;
        import io.muster.game.service.*;

        @Service
        final class Counts
        {
            @Saved
            record Loadout(String weapon) { }

            @On(Hook.MATCH_ENDED)
            void count(final Call call, final MatchEnd end)
            {
                call.grant("results", 1);
                call.grant(end.rank() == 1 ? "wins" : "losses", 1);
            }

            @Callable(Callable.Callers.BACKEND)
            String loot(final Call call, final String weapon)
            {
                call.require(!weapon.isEmpty(), "NO_WEAPON");
                call.grant("loot", 1);
                call.save(new Loadout(weapon));
                return weapon;
            }
        }
        """;
    private static final String GAME = """
        package engines;

        import io.muster.game.typed.*;

        @Rules(name = "plain", seatsMax = 2)
        public final class Plain extends TypedGame<Plain.Board>
        {
            static final class Board { int moves; }
        }
        """;
    private static final String QUEUE = """
        {"game": "NAME", "seats": 2, "requireAccount": true, "ruleSet": {"ruleLanguageVersion": "1.0",
          "teams": [{"name": "side", "minPlayers": 1, "maxPlayers": 1, "quantity": 2}]}}
        """;

    /** Writes the project into a new directory. */
    public static EngineProject in(final Path root)
    {
        final EngineProject project = new EngineProject(root);
        final String file = StandInServer.class.getName().replace('.', '/') + ".class";
        try (InputStream in = StandInServer.class.getResourceAsStream("/" + file))
        {
            project.write("build/" + file, in.readAllBytes());
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        project.write("src/main/java/engines/Counts.java", SOURCE.getBytes(UTF_8));
        project.write("src/main/java/engines/Plain.java", GAME.getBytes(UTF_8));
        project.write("pom.xml", "<project/>".getBytes(UTF_8));
        Stream.of(DUEL, PLAIN)
            .forEach((name) -> project.write("queues/" + name + ".json", QUEUE.replace("NAME", name).getBytes(UTF_8)));
        return project.with(DUEL, "{\"collections\": [\"loadout\"]}");
    }

    /** Declares a game. @param keys further keys of its file, as JSON. @param arguments of the server. */
    public EngineProject with(final String name, final String keys, final String... arguments)
    {
        final ObjectNode file = JSON.createObjectNode().put("folder", "build").put("seats", 2);
        Stream.concat(Stream.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx32m",
            "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData", "-cp", ".",
            StandInServer.class.getName(), "{port}"), Stream.of(arguments)).forEach(file.putArray("command")::add);
        file.setAll((ObjectNode)parse(keys));
        write("engine-servers/" + name + ".json", file.toString().getBytes(UTF_8));
        return this;
    }

    void write(final String path, final byte[] content)
    {
        try
        {
            Files.createDirectories(root.resolve(path).getParent());
            Files.write(root.resolve(path), content);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Reads JSON. An empty text gives a missing node. */
    public static JsonNode parse(final String json)
    {
        try
        {
            return JSON.readTree(json);
        }
        catch (final JsonProcessingException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Lets the server at an address make a request. Returns a missing node if that server is gone. */
    public static JsonNode ask(final JsonNode address, final String path, final String body)
    {
        try (Socket server = new Socket(address.path("host").asText(), address.path("port").asInt()))
        {
            server.setSoTimeout((int)TimeUnit.MINUTES.toMillis(2));
            server.getOutputStream().write((path + "\n" + body.replace('\'', '"') + "\n").getBytes(UTF_8));
            return JSON.readTree(server.getInputStream());
        }
        catch (final IOException gone)
        {
            return JSON.missingNode();
        }
    }
}
