package io.muster.failover.operate;

import io.muster.client.Client;
import io.muster.client.ClientSettings;
import io.muster.client.SessionNode;
import io.muster.client.account.Credential;
import io.muster.failover.MusterProcess;
import io.muster.failover.node.TestPlayer;
import io.muster.node.Await;
import io.muster.node.disk.FileTrees;
import io.muster.operations.local.PortBlock;
import io.muster.operations.local.ProcessKind;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

/** A new project with libraries from Maven Central, of which the server has other versions. */
@Tag("packages")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class LibrariesIT
{
    private static final String LOGBACK = "ch.qos.logback:logback-classic:1.5.18";
    private static final String OLD_SLF4J = "org.slf4j:slf4j-simple:1.7.36";
    private static final String GAME = """
        package games.lab;

        import io.muster.game.typed.*;
        import org.dyn4j.dynamics.Body;
        import org.dyn4j.geometry.*;
        import org.dyn4j.world.World;

        @Rules(name = "lab", seatsMax = 2)
        public final class Lab extends TypedGame<Lab.Bench>
        {
            private static final org.slf4j.Logger LOG = org.slf4j.LoggerFactory.getLogger(Lab.class);

            static final class Bench { int updates; long bits; }

            @Override
            protected void start() { LOG.info("opened"); }

            @Override
            protected void update(final long tick)
            {
                final World<Body> world = new World<>();
                final Body plank = new Body();
                plank.addFixture(Geometry.createRectangle(2, 1));
                plank.setMass(MassType.NORMAL);
                plank.rotate(tick * 0.1);
                world.addBody(plank);
                world.step(1);
                state.bits = 31 * state.bits + Double.doubleToLongBits(plank.getTransform().getSint()) +
                    Double.doubleToLongBits(Math.sin(tick * 0.1) * Math.pow(0.99, tick % 100));
                if (++state.updates % 10 == 0) { LOG.info("step {}", state.updates / 10); }
            }
        }
        """;
    private static final String SERVICE = """
        package games.lab;

        import com.fasterxml.jackson.databind.ObjectMapper;
        import io.muster.game.*;
        import io.muster.game.service.*;
        import org.yaml.snakeyaml.*;

        @Service
        final class Desk
        {
            @Saved record Notes(int count) { }

            @Callable(Callable.Callers.BACKEND)
            String read(final Call call, final String text) throws Exception
            {
                System.getLogger("Desk").log(System.Logger.Level.INFO, "reads {0}", text);
                call.save(new Notes(call.load(Notes.class).count() + 1));
                org.slf4j.LoggerFactory.getLogger(Desk.class).warn("has read");
                final LoaderOptions options = new LoaderOptions();
                options.setMergeOnCompose(true);
                final ObjectMapper json = new ObjectMapper().findAndRegisterModules();
                return json.version() + " " + json.getRegisteredModuleIds() + " " +
                    json.writeValueAsString(new Yaml(options).load("[1, 2]"));
            }
        }
        """;

    private final PortBlock ports = PortBlock.claim();

    @TempDir
    private Path folder;
    private Operator operator;
    private StudioProject project;
    private String pom;
    private Client client;

    @BeforeEach
    void createProject() throws IOException
    {
        operator = new Operator(folder);
        operator.run("new lab --bytes");
        FileTrees.delete(folder.resolve("lab/src/test"));
        project = new StudioProject(folder.resolve("lab")).write("src/main/java/games/lab/Lab.java", GAME)
            .write("src/main/java/games/lab/Desk.java", SERVICE);
        FileTrees.delete(folder.resolve("lab/src/main/resources"));
        pom = Files.readString(project.root().resolve("pom.xml"));
    }

    @AfterEach
    void stop()
    {
        if (client != null)
        {
            client.close();
        }
        operator.downIfUp();
        ports.close();
    }

    @Test
    void shouldRunOnItsOwnLibrariesThroughARestartAndReplayOnAnotherProcessor() throws IOException
    {
        useLibraries(OLD_SLF4J);
        final String options = "--first-port " + ports.port(0) + " lab";
        try (OperatedServer server = new OperatedServer(folder))
        {
            server.start(options).awaitReady();
            assertFalse(server.log().contains("M1180") || server.log().contains("M0932"), server::log);
            connect();
            shouldLogACallOnce(server);
            final long id = createInstance();
            awaitSteps(server::log, id);

            whilePolling(server::down);
            final String firstLog = server.log();
            project.write("src/main/java/games/lab/Desk.java", SERVICE + "// A saved source needs no Maven.");
            FileTrees.delete(project.root().resolve("target"));
            whilePolling(() -> server.start(options).awaitReady());
            assertFalse(Files.exists(project.root().resolve("target")), server::log);
            awaitSteps(server::log, id);

            assertEachLineOnce(firstLog + server.log(), id);
            shouldReplayWithTheMathOfOtherProcessors(id);
        }
    }

    @Test
    void shouldPrintEachLineOnceDespiteAStandbyAndAMove() throws IOException
    {
        useLibraries(LOGBACK);
        operator.up(ports);
        operator.run("deploy lab --no-tests");
        connect();
        final long id = createInstance();
        awaitSteps(this::gameLogs, id);

        whilePolling(() -> operator.run("move " + id));
        awaitSteps(this::gameLogs, id);
        final List<Path> files = logFiles();
        whilePolling(() -> operator.run("down"));

        assertEachLineOnce(files.stream().map(LibrariesIT::textOf).collect(Collectors.joining()), id);
    }

    /** The method runs twice, since it logs before it asks for a document. */
    private void shouldLogACallOnce(final OperatedServer server)
    {
        final long accountId = newAccount();

        assertEquals("\"2.18.2 [] [1,2]\"",
            operator.run("call desk.read {\"text\":\"a\\nb\"} --account id:" + accountId).strip());
        await(server::log, () -> server.log().contains("WARN Desk: has read"));
        final List<String> calls = found(
            "(?m)^\\[desk.read account=" + accountId + " call=(\\d+)] INFO Desk: reads a\\\\nb$", server.log());
        assertEquals(1, calls.size(), server::log);
        final String replay = "replay call " + calls.get(0) + " data/game-1";
        await(() -> operator.execute(replay).toString(),
            () -> operator.execute(replay).out().contains("log WARN Desk: has read"));
    }

    /** Without its routines for x86, the JVM has the results of Math that it has on other processors. */
    private void shouldReplayWithTheMathOfOtherProcessors(final long id)
    {
        final MusterProcess replay = MusterProcess.start(folder, MusterProcess.inShell("export JAVA_TOOL_OPTIONS='" +
            "-XX:+IgnoreUnrecognizedVMOptions -XX:+UnlockDiagnosticVMOptions -XX:-UseLibmIntrinsic'",
            ("replay instance data/game-1 --instance " + id).split(" ")));

        assertEquals(0, replay.awaitEnd(Operator.COMMAND_S).exitStatus(), replay::text);
        assertEquals(1, found("(?m)^\\[tick=(\\d+)] INFO Lab: step 1$", replay.out()).size(), replay::text);
    }

    private static void assertEachLineOnce(final String logs, final long id)
    {
        final List<Integer> steps = stepsIn(logs, id);
        assertEquals(IntStream.rangeClosed(1, steps.size()).boxed().toList(), steps, logs);
        assertEquals(List.of("0"), found("\\[lab instance=" + id + " tick=(\\d+)] INFO Lab: opened", logs), logs);
        assertFalse(logs.contains("M1100"), logs);
    }

    private long createInstance()
    {
        final TestPlayer ann = new TestPlayer(client, "Ann");
        await(ann::toString, ann::isWelcome);
        ann.player().rooms().create("lab");
        await(ann::toString, ann::isSeated);
        return ann.player().instanceId();
    }

    private void useLibraries(final String logging) throws IOException
    {
        final String libraries = List.of(logging, "org.dyn4j:dyn4j:6.0.0", "org.yaml:snakeyaml:2.4",
            "com.fasterxml.jackson.core:jackson-databind:2.18.2").stream().map((it) -> it.replaceAll("(.*):(.*):(.*)",
            "<dependency><groupId>$1</groupId><artifactId>$2</artifactId><version>$3</version></dependency>"))
            .collect(Collectors.joining());
        project.write("pom.xml", pom.replace("</dependencies>", libraries + "</dependencies>"));
    }

    private void connect()
    {
        final ClientSettings settings = new ClientSettings();
        settings.sessionNodes = operator.cluster().playerEndpoints().stream().map(SessionNode::of).toList();
        client = new Client(settings);
    }

    private long newAccount()
    {
        final TestPlayer bob = new TestPlayer(client, "Bob",
            (player) -> player.account().loginOrCreate(Credential.device(Credential.newDeviceSecret()), ""));
        await(bob::toString, bob::isWelcome);
        return bob.player().account().id();
    }

    private void awaitSteps(final Supplier<String> logs, final long instanceId)
    {
        final int before = stepsIn(logs.get(), instanceId).size();
        await(logs, () -> stepsIn(logs.get(), instanceId).size() >= before + 6);
    }

    private static List<Integer> stepsIn(final String logs, final long instanceId)
    {
        return found("\\[lab instance=" + instanceId + " tick=\\d+] INFO Lab: step (\\d+)\\R", logs).stream()
            .map(Integer::valueOf).sorted().toList();
    }

    private String gameLogs()
    {
        return logFiles().stream().map(LibrariesIT::textOf).collect(Collectors.joining());
    }

    private List<Path> logFiles()
    {
        return operator.cluster().nodes(ProcessKind.GAME).stream().map((node) -> node.spec().log()).toList();
    }

    private static String textOf(final Path file)
    {
        try
        {
            return Files.readString(file);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private static List<String> found(final String regex, final String text)
    {
        return Pattern.compile(regex).matcher(text).results().map((it) -> it.group(1)).toList();
    }

    private void whilePolling(final Runnable command)
    {
        final CompletableFuture<Void> output = CompletableFuture.runAsync(command);
        await(() -> "the end of a command", output::isDone);
        output.join();
    }

    private void await(final Supplier<String> state, final BooleanSupplier condition)
    {
        Await.until(Operator.COMMAND_S, state, () ->
        {
            client.poll(System.nanoTime());
            return condition.getAsBoolean();
        });
    }
}
