package io.muster.master.engine.feed;

import io.muster.codecs.AcknowledgeFeedEncoder;
import io.muster.codecs.AcknowledgeFeedEntryEncoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.Capability;
import io.muster.codecs.FeedAppendedDecoder;
import io.muster.codecs.LossNotedDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.OfferStoreEncoder;
import io.muster.codecs.ReportResultEncoder;
import io.muster.codecs.ResultNotedDecoder;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.master.engine.settings.FeatureLevel;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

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

    @Test
    void shouldAppendTheResultOfARoomWithAPlayerThatHasLeft()
    {
        final TestNode game = TestNode.game(log, 2, 3, "arena").up();
        offerStore(BooleanType.TRUE);
        session.send((it) -> it.enterAccount(11, 77, 0, "ann").enter(12, 902, "bob").enterAccount(13, 79, 0, "cid"));
        session.send((it) -> it.create(1, 1, "arena", 0).join(2, 1, 1).join(3, 1, 1));
        game.send((it) -> it.started(1).accepted(1, 1).accepted(1, 2).accepted(1, 3).released(1, 3));
        messagesOf(first);

        game.send((it) -> it.add((buffer, at) ->
        {
            final ReportResultEncoder result =
                new ReportResultEncoder().wrapAndApplyHeader(buffer, at, new MessageHeaderEncoder()).instanceId(1);
            result.seatsCount(2).next().rank((short)2).next().rank((short)1);
            result.playersCount(1).next().userId(3).rank((short)3);
            result.releasedCount(0);
            return result.encodedLength();
        }));

        final List<DirectBuffer> messages = messagesOf(first);
        assertEquals(1, messages.size());
        final ResultNotedDecoder result =
            new ResultNotedDecoder().wrapAndApplyHeader(messages.get(0), 0, new MessageHeaderDecoder());
        final Set<String> players = new HashSet<>();
        result.players().forEach((it) ->
            players.add(it.userId() + "/" + it.accountId() + " seat " + it.seat() + " rank " + it.rank()));
        assertEquals(List.of(1L, "arena", 0L, 3),
            List.of(result.instanceId(), result.gameType(), result.matchId(), result.playersTotal()));
        assertEquals(Set.of("1/77 seat 0 rank 2", "2/0 seat 1 rank 1", "3/79 seat 255 rank 3"), players);
    }

    @Test
    void shouldAnnounceOnceTheLoginsThatFoundNoRoom()
    {
        offerStore(BooleanType.TRUE);
        for (int i = 1; i <= EngineSettings.DEFAULT.feedMax() / 4 + 3; i++)
        {
            final long id = i;
            session.exchange((it) -> it.enter(id, 900 + id, "ann").leave(id, id));
            messagesOf(first);
            first.heartbeat();
        }
        log.addRestoredReplica();
        log.advance(100);

        first.send((it) -> it.add((buffer, at) -> new AcknowledgeFeedEncoder()
            .wrapAndApplyHeader(buffer, at, new MessageHeaderEncoder()).number(Long.MAX_VALUE).encodedLength()));
        log.advance(300);

        assertEquals(List.of(3L), messagesOf(first).stream().map((it) ->
            new LossNotedDecoder().wrapAndApplyHeader(it, 0, new MessageHeaderDecoder()).events()).toList());
    }

    @Test
    void shouldRemoveSingleEntriesAlsoOfTheEarlierLevel()
    {
        offerStore(BooleanType.TRUE);
        session.send((it) -> it.enterAccount(11, 77, 0, "ann").enterAccount(12, 78, 0, "bob"));
        log.raiseFeatureLevel(Capability.LOSSLESS_TABLES.level());
        session.send((it) -> it.enterAccount(13, 79, 0, "cid"));
        final List<Long> numbers = entriesOf(first);

        acknowledge(2, numbers.get(1));
        acknowledge(3, numbers.get(1));
        log.addRestoredReplica();
        first.send((it) -> it.deregister());

        assertEquals(List.of(numbers.get(0), numbers.get(2), numbers.get(2) + 1), entriesOf(second));
    }

    @Test
    void shouldPassMoreEntriesThanAWindowWhileTheOldestWaits()
    {
        log.raiseFeatureLevel(Capability.LOSSLESS_TABLES.level());
        offerStore(BooleanType.TRUE);
        entriesOf(session);
        for (int i = 1; i <= 1_100; i++)
        {
            final long id = i;
            session.exchange((it) -> it.enter(id, 900 + id, "ann").leave(id, id));
            final List<Long> numbers = entriesOf(first);

            assertEquals(1, numbers.size());
            acknowledge(id == 1 ? 0 : id, numbers.get(0));
        }
        first.send((it) -> it.deregister());

        assertEquals(2, entriesOf(second).size(), "the oldest login, and the node's end");
    }

    private void acknowledge(final long recordId, final long number)
    {
        first.send((it) -> it.add((buffer, at) -> new AcknowledgeFeedEntryEncoder()
            .wrapAndApplyHeader(buffer, at, new MessageHeaderEncoder()).recordId(recordId).number(number)
            .encodedLength()));
    }

    private static List<DirectBuffer> messagesOf(final TestNode world)
    {
        return world.receive(FeedAppendedDecoder.TEMPLATE_ID, (buffer, offset) ->
        {
            final FeedAppendedDecoder entry =
                new FeedAppendedDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
            final byte[] message = new byte[entry.messageLength()];
            entry.getMessage(message, 0, message.length);
            return new UnsafeBuffer(message);
        });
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
