package io.muster.session;

import io.muster.codecs.FindUserDecoder;
import io.muster.codecs.FindUserEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.UserFoundDecoder;
import io.muster.codecs.UserFoundEncoder;
import io.muster.session.backend.QueryPublisher;
import io.muster.session.player.PlayerPublisher;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.Arrays;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * Queries and results that are forwarded unread. FindUser and UserFound begin with the fields that the session node
 * requires, so they stand for such messages here.
 */
class ForwardedQueryTest
{
    private static final int OFFSET = 16;

    private final SessionFixture fixture = new SessionFixture();
    private final SessionFeatures features = fixture.agent.features();
    private final RawPlayer player = fixture.loggedIn(500);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[8_192]);

    @AfterEach
    void close()
    {
        fixture.close();
    }

    @Test
    void shouldOverwriteTheSenderOfAQueryAndKeepTheRest()
    {
        fixture.backend.position = 4_096;
        buffer.putByte(OFFSET + 99, (byte)42);

        final FindUserDecoder query = forward(100);

        assertEquals(500, query.userId());
        assertEquals(SessionFixture.NODE_ID, query.nodeId());
        assertEquals(4_096, query.position());
        assertEquals(100, query.buffer().capacity());
        assertEquals(42, query.buffer().getByte(99));
    }

    @Test
    void shouldForwardAResultWithThePlayersNumberAndNeverReadAnOlderPosition()
    {
        final UserFoundEncoder result = answer(forward(100).queryId(), 100);

        final byte[] received = fixture.expectMessage(player, UserFoundDecoder.TEMPLATE_ID).bytes();
        result.queryId(11);
        assertArrayEquals(Arrays.copyOfRange(buffer.byteArray(), OFFSET, OFFSET + 100), received);
        assertEquals(8_192, forward(100).position());
    }

    @Test
    void shouldRefuseAQueryOrAResultThatIsTooLong()
    {
        send(QueryPublisher.QUERY_BYTES_MAX + 1);
        assertEquals(11, fixture.expectRefused(player, RefusalCode.FRAME_TOO_LARGE).queryId());

        answer(forward(100).queryId(), PlayerPublisher.RESULT_BYTES_MAX + 1);
        assertEquals(11, fixture.expectRefused(player, RefusalCode.FRAME_TOO_LARGE).queryId());
    }

    private FindUserDecoder forward(final int length)
    {
        send(length);
        return new FindUserDecoder().wrapAndApplyHeader(fixture.query().buffer(), 0, new MessageHeaderDecoder());
    }

    private void send(final int length)
    {
        new FindUserEncoder().wrapAndApplyHeader(buffer, OFFSET, header).queryId(11).position(1).userId(7).nodeId(8);
        features.queries.onQuery(features.players.byUser(500), buffer, OFFSET, length);
    }

    private UserFoundEncoder answer(final long queryId, final int length)
    {
        final UserFoundEncoder result = new UserFoundEncoder().wrapAndApplyHeader(buffer, OFFSET, header)
            .queryId(queryId).position(8_192).instanceId(70);
        features.queries.onResult(buffer, OFFSET, length);
        return result;
    }
}
