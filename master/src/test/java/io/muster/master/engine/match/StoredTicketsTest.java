package io.muster.master.engine.match;

import io.muster.codecs.BooleanType;
import io.muster.codecs.EndTicketEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.StoreTicketEncoder;
import io.muster.codecs.StoredTicketDecoder;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import io.muster.master.engine.settings.FeatureLevel;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** User 1 moves from the first session node to the second. */
class StoredTicketsTest
{
    private final TestLog log = TestLog.atLevel(FeatureLevel.WORLD);
    private final TestNode first = TestNode.session(log, 1).up();
    private final TestNode second = TestNode.session(log, 2).up();

    @BeforeEach
    void enter()
    {
        first.send((it) -> it.enter(11, 901, "ann", 5));
    }

    private void store(final int partOffset, final BooleanType isLast, final String part)
    {
        first.send((it) -> it.add((buffer, at) -> new StoreTicketEncoder()
            .wrapAndApplyHeader(buffer, at, new MessageHeaderEncoder()).userId(1).eventSeq(0).partOffset(partOffset)
            .isLast(isLast).putPart(part.getBytes(StandardCharsets.US_ASCII), 0, part.length()).encodedLength()));
    }

    private void resume()
    {
        second.send((it) -> it.resume(21, 1, 0));
    }

    private List<String> received()
    {
        return second.receive(StoredTicketDecoder.TEMPLATE_ID, (buffer, offset) ->
        {
            final UnsafeBuffer part = new UnsafeBuffer(0, 0);
            new StoredTicketDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder()).wrapPart(part);
            return part.getStringWithoutLengthAscii(0, part.capacity());
        });
    }

    @Test
    void shouldSendTheLatestTicketToTheNextConnectionAfterASnapshot()
    {
        store(0, BooleanType.TRUE, "old");
        store(0, BooleanType.FALSE, "ne");
        store(2, BooleanType.TRUE, "w");
        log.addRestoredReplica();
        resume();

        assertEquals(List.of("new"), received());
    }

    @Test
    void shouldSendATicketThatIsStoredAfterTheUserHasEnteredAgain()
    {
        resume();
        store(0, BooleanType.TRUE, "late");

        assertEquals(List.of("late"), received());
    }

    @Test
    void shouldDropATicketOfWhichAPartIsMissing()
    {
        store(0, BooleanType.FALSE, "ab");
        store(4, BooleanType.TRUE, "ef");
        resume();

        assertEquals(List.of(), received());
    }

    @Test
    void shouldNeitherKeepNorStoreATicketThatHasEnded()
    {
        store(0, BooleanType.TRUE, "before");
        first.send((it) -> it.add((buffer, at) -> new EndTicketEncoder()
            .wrapAndApplyHeader(buffer, at, new MessageHeaderEncoder()).userId(1).ticketId(1).eventSeq(0)
            .code(RefusalCode.TICKET_CANCELLED).encodedLength()));
        store(0, BooleanType.TRUE, "after");
        resume();

        assertEquals(List.of(), received());
    }
}
