package io.muster.failover.operate;

import io.muster.failover.MusterProcess;
import io.muster.node.Await;
import io.muster.operations.host.ClusterFile;
import io.muster.operations.local.NodeStatus;
import io.muster.operations.local.PortBlock;
import io.muster.operations.local.ProcessKind;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** A server on a small virtual machine, whose clock is set and whose temporary directory is cleaned. */
@Tag("operators")
@Tag("server")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class SmallServerIT
{
    /** Of 1 GiB, the kernel, the services of the system and cached files take the remainder. */
    private static final int PEAK_MIB_MAX = 800;

    private final PortBlock ports = PortBlock.claim();
    private final String serve =
        "serve --first-port " + ports.port(0) + " --set game.samples=true --set " +
        String.join(" --set ", Operator.PATIENT);

    @TempDir
    private Path folder;
    private Operator operator;
    private SmallMachine machine;
    private MusterProcess players;

    @BeforeEach
    void requireNamespaces()
    {
        MusterProcess.assumeInstalled("unshare");
        assumeTrue(MusterProcess.start(folder, List.of("unshare", "--mount", "true")).awaitEnd(60).exitStatus() == 0,
            "mount namespaces require root");
        operator = new Operator(folder);
    }

    @AfterEach
    void stop()
    {
        if (players != null)
        {
            players.process().destroyForcibly().onExit().join();
        }
        CloseHelper.closeAll(machine, ports);
    }

    @Test
    void shouldServeInOneGibibyteAndSaveItsGamesAfterACleaningAndAStepOfTheClock() throws IOException
    {
        MusterProcess.assumeInstalled("npm");
        machine = new SmallMachine(folder, 1_024);
        operator.run("new my-game");
        final MusterProcess server = startServer("my-game");
        expectToFit("the build and the start");
        assertTrue(List.of(server.process().info().arguments().orElseThrow()).contains("-Xmx256m"));

        players = operator.start("bots --game my-game --accounts --players 24 --seconds 900");
        Await.until(Operator.COMMAND_S, players::text, () -> instances() > 0);
        cleanTheTemporaryDirectory();
        stepTheClock();
        machine.run("status");
        machine.run("backup run --to backups");
        expectToFit("a backup");
        Files.writeString(folder.resolve("my-game/config/rewards.json"), "{\"coinValue\": 7}");
        Files.writeString(folder.resolve("my-game/web/src/more.ts"), "export const more = 1;");
        machine.run("deploy my-game --no-tests");
        expectToFit("a deployment");

        cleanTheTemporaryDirectory();
        final String stop = machine.run("down");
        assertTrue(stop.matches("(?s).*games saved for the next start: [1-9].*"), () -> stop + server.text());
        assertFalse(server.text().contains("M1252"), server::text);
    }

    @Test
    void shouldKeepTheHeapOfItsOperatorAndDeleteWhatAKilledServerHasLeft() throws IOException
    {
        machine = new SmallMachine(folder, 1_024);
        final MusterProcess killed = machine.start(serve, "MUSTER_JVM=-Xmx300m");
        machine.await(killed, "ready server ");
        assertEquals(List.of("-Xmx1g", "-Xmx300m"), Stream.of(killed.process().info().arguments().orElseThrow())
            .filter((flag) -> flag.startsWith("-Xmx")).toList(), killed::text);
        killed.process().destroyForcibly().onExit().join();
        final List<String> left = List.of(operator.data().resolve("tmp").toFile().list());

        startServer("");

        assertEquals(2, left.size(), left::toString);
        assertEquals(List.of("buffers"),
            Stream.of(operator.data().resolve("tmp").toFile().list()).filter(left::contains).toList());
    }

    @Test
    void shouldNameTheMemoryThatAMachineLacks() throws IOException
    {
        machine = new SmallMachine(folder, 400);

        final MusterProcess server = machine.start(serve).awaitEnd(Operator.COMMAND_S);

        assertEquals(3, server.exitStatus(), server::text);
        assertTrue(server.err().contains("M0113 the machine or its container has 400 MiB"), server::text);
        assertFalse(Files.exists(operator.data()));
    }

    private MusterProcess startServer(final String project)
    {
        final MusterProcess server = machine.start(serve + " " + project);
        machine.await(server, "ready server ");
        assertTrue(server.process().isAlive(), server::text);
        return server;
    }

    private long instances()
    {
        return operator.cluster().status(operator.cluster().node(ProcessKind.GAME, 1))
            .map((status) -> status.number(NodeStatus.INSTANCES)).orElse(0L);
    }

    private void cleanTheTemporaryDirectory()
    {
        Stream.of(machine.temporary.toFile().listFiles()).forEach((file) -> IoUtil.delete(file, false));
    }

    /** To a command, a step of the clock looks like other start times in this file. */
    private void stepTheClock() throws IOException
    {
        final Path file = operator.data().resolve("cluster.json");
        final long beganMs = ClusterFile.read(operator.data()).orElseThrow().nodes().get(0).beganMs();
        Files.writeString(file,
            Files.readString(file).replaceAll("(\"beganMs\" : )\\d+", "$1" + (beganMs - 120_000)));
        assertTrue(Files.readString(file).contains("" + (beganMs - 120_000)));
    }

    private void expectToFit(final String work)
    {
        final long peakMib = machine.takePeakMib();
        System.out.println("peak during " + work + ": " + peakMib + " MiB");
        assertTrue(peakMib <= PEAK_MIB_MAX, work + " took " + peakMib + " MiB");
    }
}
