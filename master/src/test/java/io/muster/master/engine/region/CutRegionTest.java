package io.muster.master.engine.region;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.OperationKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.UserLeftDecoder;
import io.muster.codecs.UserRefusedDecoder;
import org.junit.jupiter.api.Test;

import java.util.List;

import static io.muster.master.engine.region.RegionFixture.EU;
import static io.muster.master.engine.region.RegionFixture.US;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The lease is 3 s, the grace time 10 s and the reclaim time 20 s. The user 1 plays in the region us. */
class CutRegionTest
{
    private static final List<String> SEATED_THERE = List.of("1 node=2 instance=1");

    private final RegionFixture fixture = new RegionFixture();

    CutRegionTest()
    {
        fixture.addGameNode(22, US);
        fixture.create(US, false);
        fixture.node(12).send((it) -> it.started(1).accepted(1, 1));
        fixture.node(US).receive();
    }

    @Test
    void shouldKeepUsersAndIdleNodesOfASilentRegionUntilItReturns()
    {
        fixture.cut(US, 22_000);
        assertTrue(fixture.node(US).isUp() && fixture.node(22).isUp());

        fixture.cut(0, 500);
        fixture.setRegion(US, US, true);
        fixture.cut(0, 30_000);
        assertEquals(SEATED_THERE, users());
        fixture.create(US, false);
        assertEquals(List.of(12, 22), fixture.nodesOfInstances());
    }

    @Test
    void shouldHoldTheCommandsOfAGameNodeUntilItsRegionIsBack()
    {
        fixture.cut(US, 8_000);
        fixture.node(12).send((it) -> it.ended(1));
        fixture.cut(0, 500);
        fixture.node(12).sendAgain((it) -> it.ended(1));
        assertEquals(SEATED_THERE, users());

        fixture.setRegion(US, US, true);
        fixture.node(12).sendAgain((it) -> it.ended(1));
        assertEquals(List.of(), fixture.nodesOfInstances());
    }

    @Test
    void shouldHoldCommandsForAtMostALease()
    {
        fixture.cut(US, 8_000);
        fixture.node(12).send((it) -> it.ended(1));
        for (int i = 0; i < 3; i++)
        {
            assertEquals(List.of(12), fixture.nodesOfInstances());
            fixture.cut(US, 1_000);
            fixture.node(12).sendAgain((it) -> it.ended(1));
        }

        assertEquals(List.of(), fixture.nodesOfInstances());
    }

    @Test
    void shouldGiveUpARegionAfterTheReclaimTime()
    {
        fixture.cut(US, 24_000);

        assertFalse(fixture.node(US).isUp() || fixture.node(12).isUp() || fixture.node(22).isUp());
        assertEquals(List.of("1 node=0 instance=0"), users());
    }

    @Test
    void shouldDeclareASessionNodeDownWhoseRegionStillAnswers()
    {
        for (int i = 0; i < 4; i++)
        {
            fixture.node(12).heartbeat();
            fixture.cut(US, 1_000);
        }

        assertFalse(fixture.node(US).isUp());
    }

    @Test
    void shouldWaitTwoLeasesForASessionNodeThatReturnsAfterItsRegion()
    {
        fixture.cut(US, 2_500);
        for (int i = 0; i < 7; i++)
        {
            assertTrue(fixture.node(US).isUp());
            fixture.node(12).heartbeat();
            fixture.cut(US, i < 5 ? 1_000 : 500);
        }

        assertFalse(fixture.node(US).isUp());
    }

    @Test
    void shouldNotLetALoginFromTheTimeOfTheCutTakeAUserBack()
    {
        fixture.cut(US, 5_000);
        fixture.node(EU).send((it) -> it.resume(70, 1, 0));
        fixture.cut(0, 1_000);

        fixture.node(US).send((it) -> it.resume(71, 1, 0));
        assertEquals(List.of(RefusalCode.REGION_CUT), fixture.node(US).receive(UserRefusedDecoder.TEMPLATE_ID,
            (event, at) -> new UserRefusedDecoder().wrapAndApplyHeader(event, at, new MessageHeaderDecoder()).code()));
        assertEquals(List.of("1 node=1 instance=1"), users());

        fixture.setRegion(US, US, true);
        fixture.node(US).send((it) -> it.resume(72, 1, 0));
        assertEquals(SEATED_THERE, users());
    }

    @Test
    void shouldApplyAKickDuringTheCut()
    {
        fixture.cut(US, 5_000);

        assertEquals(RefusalCode.NONE, fixture.log.remove(OperationKind.KICK, 1, "cheats"));
        assertEquals(List.of(), users());
        assertEquals(1, fixture.node(US).receive(UserLeftDecoder.TEMPLATE_ID, (event, at) -> at).size());
    }

    @Test
    void shouldKeepTheSeatsOfASuspendedNodeWhoseOutboxOverflows()
    {
        fixture.cut(US, 4_000);
        for (int i = 0; i < 5_000 && fixture.node(US).isUp(); i++)
        {
            fixture.node(11).up();
            fixture.node(EU).receive();
            fixture.node(EU).heartbeat();
        }
        assertFalse(fixture.node(US).isUp());

        fixture.cut(US, 18_000);
        assertEquals(List.of("1 node=0 instance=1"), users());
    }

    private List<String> users()
    {
        return fixture.rows("users", "id", "node", "instance");
    }
}
