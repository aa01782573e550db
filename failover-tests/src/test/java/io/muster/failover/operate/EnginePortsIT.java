package io.muster.failover.operate;

import io.muster.failover.fault.engine.EngineProject;
import io.muster.failover.node.TestCluster;
import io.muster.failover.node.TestPlayer;
import io.muster.node.Await;
import io.muster.operations.local.PortBlock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Engine servers on two game nodes, of which one has few ports. */
@Tag("engines")
class EnginePortsIT
{
    @Test
    void shouldRefuseNoRoomOfABurstWhileANodeHasPorts(@TempDir final Path folder) throws IOException
    {
        final Operator operator = new Operator(folder);
        try (PortBlock ports = PortBlock.claim())
        {
            operator.up(ports, Stream.concat(Operator.PATIENT.stream(),
                Stream.of("game.enginePorts=" + ports.port(110) + "-" + ports.port(117))).toList());
            Files.writeString(folder.resolve("data/conf/game-1.conf"),
                "game.enginePorts = \"" + ports.port(100) + "-" + ports.port(101) + "\"\n", StandardOpenOption.APPEND);
            operator.runRemote("restart game-1 --yes");
            operator.awaitReady();
            EngineProject.in(folder.resolve("engines")).with(EngineProject.DUEL, "{\"warm\": 1}");
            operator.runRemote("deploy engines");
            Await.until(Operator.COMMAND_S, () -> operator.run("engines"),
                () -> operator.run("engines").lines().filter((line) -> line.matches("duel-.* ready .*")).count() == 2);

            try (TestCluster cluster = new TestCluster(operator.cluster()))
            {
                final List<TestPlayer> players = IntStream.range(0, 9).mapToObj((i) -> cluster.login("p" + i)).toList();
                players.forEach((it) -> it.player().rooms().create(EngineProject.DUEL));
                players.forEach((it) -> cluster.await(() -> it.isSeated() || it.requestRefused() != null, it));

                assertEquals(List.of(),
                    players.stream().map(TestPlayer::requestRefused).filter(Objects::nonNull).toList());
            }
        }
        finally
        {
            operator.downIfUp();
        }
    }
}
