package io.muster.failover.shared;

import io.muster.bots.realm.Wanderers;
import io.muster.codecs.RefusalCode;
import io.muster.failover.node.TestPlayer;
import io.muster.failover.operate.Operator;
import io.muster.node.Await;
import io.muster.node.error.ErrorCode;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

@OnSharedCluster
class AreasTest
{
    @Test
    void shouldCarryBotsThroughTheRealmAndReplayALayer(final SharedCluster cluster)
    {
        final Operator operator = cluster.operator;

        final String verdict = operator.run("realm --bots 4 --transfers 8");
        assertTrue(verdict.contains("no gem was lost or doubled"), verdict);

        final long layer = operator.awaitApi().get("/v1/tables/layers?where=area=town").at("/items/0/id").asLong();
        final String replay = "replay instance data/game-1 --also data/game-2 --instance " + layer;
        Await.until(60, () -> "an identical replay: " + operator.execute(replay),
            () -> operator.execute(replay).exitStatus() == 0);
        Wanderers.AREAS.forEach((area) -> operator.runRemote("area delete " + area));
    }

    @Test
    void shouldKeepThePlayerOfAGameThatHandsNobodyOver(final SharedCluster cluster)
    {
        final Operator operator = cluster.operator;
        operator.runRemote("area put hall --game lobby --capacity 9 --idle 0 --parameter theme=red --parameter size=3");
        operator.run("area put yard --game lobby --capacity 9 --idle 0");
        assertTrue(operator.runRemote("area").matches("(?s).*hall +lobby +9 +0 +fill.*"), () -> operator.run("area"));
        assertTrue(operator.execute("area put sea --game chess --capacity 2").hasError(ErrorCode.AREA_REFUSED));
        assertTrue(operator.execute("area put Sea --game lobby --capacity 2").hasError(ErrorCode.OPTION_INVALID));

        final TestPlayer ida = cluster.players.login("Ida");
        ida.player().areas().enter("hall");
        cluster.players.await(ida::isSeated, ida);
        final long hall = ida.player().instanceId();
        ida.player().areas().enter("yard");
        cluster.players.await(() -> ida.requestRefused() == RefusalCode.TRANSFER_DECLINED, ida);

        assertEquals(hall, ida.player().instanceId());
        operator.run("area delete hall");
        operator.run("area delete yard");
        assertTrue(operator.execute("area delete yard").hasError(ErrorCode.TARGET_UNKNOWN));
    }
}
