package io.muster.session.outage;

import io.muster.codecs.BooleanType;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NodeSuspendedEncoder;
import io.muster.codecs.OutagesDecoder;
import io.muster.codecs.SeatWaitsForStoreEncoder;
import io.muster.session.RawPlayer;
import io.muster.session.SessionFixture;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class OutageNoticesTest
{
    private static final int GAME_NODE_ID = 9;

    private final SessionFixture rig = new SessionFixture();
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final RawPlayer player = rig.seated(500, 70);

    @AfterEach
    void close()
    {
        rig.close();
    }

    @Test
    void shouldTellAPlayerThatItsGameNodeIsSilentAndBack()
    {
        for (final BooleanType isSuspended : List.of(BooleanType.TRUE, BooleanType.FALSE))
        {
            rig.backend.enqueueEvent(buffer, new NodeSuspendedEncoder().wrapAndApplyHeader(buffer, 0, header)
                .nodeId(GAME_NODE_ID).isSuspended(isSuspended).encodedLength());

            assertEquals(isSuspended, nextOutages().isGameNodeSilent());
        }
    }

    @Test
    void shouldEndAnOutageOfTheStoreThatTheGameNodeNoLongerReports()
    {
        rig.backend.enqueuePacket(buffer, new SeatWaitsForStoreEncoder().wrapAndApplyHeader(buffer, 0, header)
            .instanceId(70).userId(500).isPaused(BooleanType.TRUE).encodedLength());
        final OutagesDecoder during = nextOutages();
        assertEquals(List.of(BooleanType.TRUE, BooleanType.TRUE), List.of(during.isStoreAway(), during.isGamePaused()));

        rig.advance(1_500);
        final OutagesDecoder after = nextOutages();
        assertEquals(List.of(BooleanType.FALSE, BooleanType.FALSE), List.of(after.isStoreAway(), after.isGamePaused()));
    }

    /** A whole sweep over the players has 20 steps of 10 ms. */
    private OutagesDecoder nextOutages()
    {
        for (int step = 0; step <= 20; step++)
        {
            rig.advance(10);
            rig.step();
        }
        final byte[] message = rig.expectMessage(player, OutagesDecoder.TEMPLATE_ID).bytes();
        return new OutagesDecoder().wrapAndApplyHeader(new UnsafeBuffer(message), 0, new MessageHeaderDecoder());
    }
}
