package io.muster.master.engine.area;

import io.muster.codecs.Capability;
import io.muster.codecs.Keyword;
import io.muster.codecs.TravelWithPartyEncoder;
import io.muster.master.engine.BatchBuilder;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The only game node restarts while players enter the town. */
class WaitingEntriesTest
{
    private final TravelFixture master = new TravelFixture(Capability.WHOLE_STARTS.level());

    WaitingEntriesTest()
    {
        master.game.send(BatchBuilder::deregister);
    }

    @Test
    void shouldSeatPlayersAndPartiesOnceTheNodeIsBack()
    {
        master.party(1, 2, 3);
        master.travel(1, "town", 0);
        master.request(2, new TravelWithPartyEncoder().wrapAndApplyHeader(master.buffer, 0, master.header)
            .area(Keyword.of("town")).instanceId(0).putJoinData(new byte[]{ 'j' }, 0, 1).limit());
        master.log.addRestoredReplica();
        await(10_000);
        assertEquals(List.of(), master.toPlayers.take());

        master.game.restart();
        await(500);
        master.start(1);
        master.accept(1, 1, 2, 3);

        assertEquals(
            List.of("1 seated in 1 area", "2 seated in 1 area", "3 seated in 1 area"), master.toPlayers.take());
        assertEquals(List.of(), master.rows("entries"));
    }

    @Test
    void shouldRefuseAfterAMinuteAndKeepOnlyTheLatestRequestOfAPlayer()
    {
        master.travel(1, "town", 0);
        master.travel(1, "town", 0);
        assertEquals(List.of("1 refused GAME_NODES_FULL"), master.toPlayers.take());

        await(WaitingEntries.WAIT_MS_MAX - 500);
        assertEquals(List.of(), master.toPlayers.take());
        await(500);

        assertEquals(List.of("1 refused GAME_TYPE_UNKNOWN"), master.toPlayers.take());
    }

    @Test
    void shouldRefuseAtOnceIfTheNodesAreUpAndFull()
    {
        master.game.restart().send((it) -> it.changeCapacity(0));

        master.travel(1, "town", 0);

        assertEquals(List.of("1 refused GAME_NODES_FULL"), master.toPlayers.take());
    }

    private void await(final long ms)
    {
        for (long leftMs = ms; leftMs > 0; leftMs -= 500)
        {
            master.log.advanceByOneTick(500);
            master.send(master.session, (it) -> it.count());
        }
    }
}
