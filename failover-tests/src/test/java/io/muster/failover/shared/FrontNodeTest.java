package io.muster.failover.shared;

import io.muster.failover.MusterProcess;
import io.muster.failover.node.TestPlayer;
import io.muster.failover.operate.Operator;
import io.muster.node.Await;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

import static org.junit.jupiter.api.Assertions.assertEquals;

@OnSharedCluster
@Tag("operators")
class FrontNodeTest
{
    private static final int SESSION_ID = 13;
    private static final int GAME_ID = 23;

    @Test
    void shouldMoveAPlayerToTheFrontNodeOfItsGame(final SharedCluster cluster) throws IOException
    {
        final Operator operator = cluster.operator;
        final TestPlayer mia = cluster.players.login("Mia");
        mia.player().rooms().create("lobby");
        cluster.players.await(mia::isSeated, mia);
        final MusterProcess front =
            operator.start("node front --jvm -XX:TieredStopAtLevel=1 --config " + config(cluster));
        try
        {
            final String move = "move " + mia.player().instanceId() + " --to ";
            Await.until(Operator.COMMAND_S, front::text, () -> operator.execute(move + GAME_ID).exitStatus() == 0);

            final DirectBuffer line = Puppet.bytesOf("hello");
            for (int i = 0; i < 20; i++)
            {
                mia.player().input(line, 0, line.capacity());
            }
            cluster.players.await(() -> mia.player().sessionNode().nodeId() == SESSION_ID, mia);
            final TestPlayer ben = cluster.players.login("Ben");
            ben.player().join(mia.player().instanceId());
            cluster.players.await(ben::isSeated, ben);
            final DirectBuffer reply = Puppet.bytesOf("from afar");
            ben.player().input(reply, 0, reply.capacity());
            cluster.players.await(() -> mia.shown().contains("from afar"), mia, ben);

            assertEquals(0, mia.disconnections());
            cluster.players.logOut();
        }
        finally
        {
            front.process().destroy();
            front.awaitEnd(Operator.COMMAND_S);
        }
    }

    /** The node has the settings of the others, but for its ids, its ports and its files. */
    private static Path config(final SharedCluster cluster) throws IOException
    {
        final Path folder = cluster.operator.folder();
        return Files.writeString(folder.resolve("front.conf"), String.format(Locale.ROOT, """
            include required("data/conf/session-1.conf")
            include required("data/conf/game-1.conf")
            node { id = %d, eventPort = 0, playPort = 0, statusPort = 0, aeronDir = front-aeron }
            session { tcpPort = 0, webSocketPort = 0 }
            game { spoolDir = front-spool, savedGames = false, durable = "" }
            capture.dir = ""
            front.gameId = %d
            """, SESSION_ID, GAME_ID));
    }
}
