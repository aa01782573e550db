package io.muster.failover.operate;

import io.muster.failover.MusterProcess;
import io.muster.failover.fault.game.SampleCopies;
import io.muster.failover.sdk.Driver;
import io.muster.failover.sdk.ScenarioRun;
import io.muster.failover.sdk.Sdks;
import io.muster.failover.shared.TavernJar;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.PortBlock;
import io.muster.operations.local.ProcessKind;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The cluster of {@code up --front}. */
@Tag("operators")
class FrontNodesIT
{
    @TempDir
    private static Path folder;

    private static PortBlock ports;
    private static Operator operator;

    @BeforeAll
    static void start() throws IOException
    {
        ports = PortBlock.claim();
        operator = new Operator(folder);
        final Path jar = TavernJar.writeTo(folder);
        operator.run(Operator.upCommand(ports, Operator.PATIENT) + " --set session.datagrams=true" +
            " --set mail.url=print --front --games " + folder.relativize(jar) + " --games " +
            folder.relativize(TavernJar.writeSquareTo(folder)) + " --games " +
            folder.relativize(SampleCopies.writeTo(folder)));
    }

    @AfterAll
    static void stop()
    {
        operator.downIfUp();
        ports.close();
    }

    /** The conversations check that the other SDKs follow a game too. */
    @Test
    void shouldLetAPlayerFollowItsGame()
    {
        try (Driver driver = new Sdks(folder, operator, List.of()).drivers(operator.cluster()).getFirst())
        {
            followGame(new ScenarioRun(driver, operator));
        }
    }

    /** The game is on each node once, so the player must move at least once. */
    private static void followGame(final ScenarioRun run)
    {
        final long resumes = sum(ProcessKind.SESSION, "resumes_total");
        Stream.of("ada guest $new", "ada create", "ada room -> $room").forEach(run::take);
        int x = 0;
        for (int moves = 0; moves < 2; moves++)
        {
            run.take("muster move $room");
            do
            {
                x += 2;
                run.take("ada walk 2");
                run.take("ada view ~> 0@" + x + "[SWORDS1]");
            }
            while (!isLocal() && x < 90);
            assertTrue(isLocal(), "the player has followed its game");
        }
        run.take("ada walk 2");
        run.take("ada view ~> 0@" + (x + 2) + "[SWORDS1]");
        run.take("ada wasDisconnected => false");
        assertTrue(sum(ProcessKind.SESSION, "resumes_total") > resumes);
        run.take("end");
    }

    /** True if the only player is connected to the node that has its seat. */
    private static boolean isLocal()
    {
        final LocalCluster cluster = operator.cluster();
        return Stream.of(1, 2).allMatch((number) ->
            cluster.status(cluster.node(ProcessKind.SESSION, number)).orElseThrow().number("users") ==
            cluster.status(cluster.node(ProcessKind.GAME, number)).orElseThrow().number("seats_taken"));
    }

    private static long sum(final ProcessKind kind, final String counter)
    {
        final LocalCluster cluster = operator.cluster();
        return cluster.nodes(kind).stream().mapToLong((it) -> cluster.status(it).orElseThrow().number(counter)).sum();
    }

    @Test
    void shouldDrainBothNodesAndRestartTheirProcessOnce()
    {
        operator.whilePlayersPlay(() ->
        {
            final String restart = operator.run("restart session-1 --yes");
            assertTrue(restart.contains("session-1 is ready"), restart);
            final String roll = operator.run("roll front --settle 0s --yes");
            assertEquals(2, roll.lines().filter((line) -> line.contains("ready after")).count(), roll);
        });
        operator.awaitReady();
        assertEquals(0, operator.restarts("front-1"));
    }

    /** A game node that has failed must not wait for the saving of its games, while its session node takes players. */
    @Test
    void shouldEndIfItsGameNodeHasTheIdOfAnother() throws IOException
    {
        final Path config = Files.writeString(folder.resolve("third.conf"), """
            include required("data/conf/front-1.conf")
            node { id = 13, eventPort = 0, playPort = 0, statusPort = 0, aeronDir = third-aeron }
            front { gameEventPort = 0, gamePlayPort = 0, gameStatusPort = 0, gameCaptureDir = "" }
            session { tcpPort = 0, webSocketPort = 0 }
            game.spoolDir = third-spool
            capture.dir = ""
            """);

        final MusterProcess third = operator.start("node front --config " + config).awaitEnd(Operator.COMMAND_S);

        assertEquals(2, third.exitStatus(), third::text);
        assertTrue(third.err().contains("M0161 front.gameId = 21 belongs to"), third::text);
    }

    @Test
    void shouldDrainBothNodesBeforeASupervisorStopsTheProcess()
    {
        operator.whilePlayersPlay(() ->
        {
            final String left = operator.run("leave --self --config data/conf/front-2.conf --grace 2m");
            assertTrue(left.contains("Node 22 ") && left.contains("Node 12 is empty"), left);
            operator.run("restart front-2 --yes");
        });
        operator.awaitReady();
    }
}
