package io.muster.master.engine.feed;

import io.muster.codecs.AcknowledgeFeedEncoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.FeedAppendedDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.OfferStoreEncoder;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import io.muster.master.engine.settings.FeatureLevel;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class FeedTest
{
    private final TestLog log = TestLog.atLevel(FeatureLevel.WORLD);
    private final TestNode session = TestNode.session(log, 1).up();
    private final TestNode first = TestNode.world(log, 3).up();
    private final TestNode second = TestNode.world(log, 4).up();

    @Test
    void shouldRepeatForTheNextReaderWhatWasNotAcknowledged()
    {
        offerStore(BooleanType.TRUE);
        session.send((it) -> it.enterAccount(11, 77, 0, "ann").enterAccount(12, 78, 0, "bob"));
        final List<Long> numbers = entriesOf(first);
        log.addRestoredReplica();

        first.send((it) -> it.add((buffer, at) -> new AcknowledgeFeedEncoder()
            .wrapAndApplyHeader(buffer, at, new MessageHeaderEncoder()).number(numbers.get(0)).encodedLength())
            .deregister());

        assertEquals(List.of(numbers.get(1), numbers.get(1) + 1), entriesOf(second), "a login, and the node's end");
    }

    @Test
    void shouldAppendNoLoginWithoutASink()
    {
        offerStore(BooleanType.FALSE);
        session.send((it) -> it.enterAccount(11, 77, 0, "ann"));

        assertEquals(List.of(), entriesOf(first));
    }

    private void offerStore(final BooleanType hasSinks)
    {
        List.of(first, second).forEach((world) -> world.send((it) -> it.add((buffer, at) -> new OfferStoreEncoder()
            .wrapAndApplyHeader(buffer, at, new MessageHeaderEncoder())
            .storeId(10).accountsId(20).locationId(0).replacedStoreId(0).hasSinks(hasSinks).encodedLength())));
    }

    private static List<Long> entriesOf(final TestNode world)
    {
        return world.receive(FeedAppendedDecoder.TEMPLATE_ID, (buffer, offset) ->
            new FeedAppendedDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder()).number());
    }
}
