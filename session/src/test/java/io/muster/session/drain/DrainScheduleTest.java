package io.muster.session.drain;

import io.muster.codecs.BooleanType;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NodeDrainingDecoder;
import io.muster.codecs.NodeDrainingEncoder;
import io.muster.node.link.NodeRegistration.SessionPart;
import io.muster.session.FakeBackend;
import io.muster.session.backend.CommandPublisher;
import io.muster.session.player.Players;
import io.muster.session.player.SessionNodeList;
import io.muster.session.ring.ConnectionIds;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.CachedNanoClock;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The times at which a drain moves 10,000 players. */
class DrainScheduleTest
{
    private static final int PLAYERS = 10_000;
    private static final int SPREAD_S = 10;
    private static final int NODE_ID = 3;

    private final CachedNanoClock clock = new CachedNanoClock();
    private final Players players = new Players(1, PLAYERS);
    private final SessionNodeList nodes = new SessionNodeList(NODE_ID, new SessionPart(1, 2, "127.0.0.1", ""));
    /** The drain names no targets, so nothing is sent to players. */
    private final NodeDrain drain = new NodeDrain(
        clock, players, new PlayerMover(null, nodes, players::close), new CommandPublisher(new FakeBackend(), 1), 0);

    @BeforeEach
    void begin()
    {
        for (int slot = 0; slot < PLAYERS; slot++)
        {
            players.open(ConnectionIds.of(1, 0, slot), 0);
        }
        announce(BooleanType.TRUE);
    }

    @Test
    void shouldMoveAsManyPlayersInEachSecond()
    {
        for (int second = 0; second < SPREAD_S; second++)
        {
            assertEquals(PLAYERS / SPREAD_S, movedWithin(1), 1);
        }
        assertEquals(0, players.connections());
    }

    @Test
    void shouldMoveNobodyAfterACancel()
    {
        assertEquals(PLAYERS / 2, movedWithin(SPREAD_S / 2));
        announce(BooleanType.FALSE);
        assertEquals(0, movedWithin(SPREAD_S));
    }

    private void announce(final BooleanType isDraining)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        new NodeDrainingEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .nodeId(NODE_ID).spreadMs(SPREAD_S * 1_000).isDraining(isDraining).targetsCount(0);
        drain.on(new NodeDrainingDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder()));
    }

    private int movedWithin(final int seconds)
    {
        final int before = players.connections();
        for (int step = 0; step < 100 * seconds; step++)
        {
            clock.advance(TimeUnit.MILLISECONDS.toNanos(10));
            drain.sweep(clock.nanoTime());
        }
        return before - players.connections();
    }
}
