package io.muster.master.engine;

import io.muster.codecs.Capability;
import io.muster.master.engine.settings.FeatureLevel;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Session nodes with two places for new users each. */
class UserPlacesTest
{
    private static final int PLACES = 2;
    private static final List<String> REFUSED = List.of("UserRefused 9 CONNECTIONS_FULL");

    private final TestLog log = TestLog.atLevel(Capability.KEPT_PLACES.level());
    private final TestNode session = TestNode.session(log, 1).up();

    @Test
    void shouldKeepThePlaceOfADetachedUserForTheGraceTime()
    {
        fill(session);
        session.exchange((it) -> it.detach(1, 1));
        log.addRestoredReplica();
        assertEquals(REFUSED, enterNewcomer(session));

        for (long waitedMs = 0; waitedMs <= TestLog.SETTINGS.graceMs(); waitedMs += 1_000)
        {
            log.advance(1_000);
            session.heartbeat();
        }
        assertEntered(enterNewcomer(session));
    }

    @Test
    void shouldKeepThePlacesOnANodeThatHasRestarted()
    {
        fill(session);
        session.restart().up().receive();

        assertEquals(REFUSED, enterNewcomer(session));
        assertEntered(session.exchange((it) -> it.resume(3, 1, 0)));
        assertEntered(session.exchange((it) -> it.enter(4, 2, "user2").within(PLACES)));
    }

    @Test
    void shouldGiveThePlaceOfAnAccountToItsSecondDeviceOnly()
    {
        session.exchange((it) -> it.enterAccount(1, 71, 0, "ann").enterAccount(2, 72, 0, "bob").detach(1, 1));

        assertEquals(REFUSED, session.exchange((it) -> it.enterAccount(9, 73, 0, "cem").within(PLACES)));
        assertEntered(session.exchange((it) -> it.enterAccount(3, 71, 0, "ann").within(PLACES)));
    }

    @Test
    void shouldCountThePlacesOfAllSessionNodes()
    {
        final TestNode other = TestNode.session(log, 2).up();
        fill(session);
        assertEquals(REFUSED, enterNewcomer(session));
        session.exchange((it) -> it.detach(1, 1).detach(2, 2));

        assertEntered(session.exchange((it) -> it.enter(3, 3, "user3").within(PLACES)));
        other.receive();
        assertEntered(other.exchange((it) -> it.enter(4, 4, "user4").within(PLACES)));
        assertEquals(REFUSED, enterNewcomer(session));
        assertEquals(REFUSED, enterNewcomer(other));
    }

    @Test
    void shouldIgnoreThePlacesAtTheEarlierLevel()
    {
        final TestNode earlier = TestNode.session(TestLog.atLevel(FeatureLevel.WORLD), 1).up();
        fill(earlier);

        assertEntered(enterNewcomer(earlier));
    }

    private static void fill(final TestNode node)
    {
        node.exchange((it) -> it.enter(1, 1, "user1").within(PLACES).enter(2, 2, "user2").within(PLACES));
    }

    private static List<String> enterNewcomer(final TestNode node)
    {
        return node.exchange((it) -> it.enter(9, 9, "newcomer").within(PLACES));
    }

    private static void assertEntered(final List<String> events)
    {
        assertEquals("UserEntered", events.get(0).split(" ")[0], events::toString);
    }
}
