package io.muster.master.engine;

import io.muster.codecs.BanWantedDecoder;
import io.muster.codecs.BlocksWantedDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.Capability;
import io.muster.codecs.ClusterSetting;
import io.muster.codecs.CommandsHeldDecoder;
import io.muster.codecs.DefineLeaderboardEncoder;
import io.muster.codecs.DescribeGuildEncoder;
import io.muster.codecs.FeedAppendedDecoder;
import io.muster.codecs.GuildAdmission;
import io.muster.codecs.GuildChangedDecoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.MirrorBlocksEncoder;
import io.muster.codecs.NameGuildEncoder;
import io.muster.codecs.OfferStoreEncoder;
import io.muster.codecs.PresenceState;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ReportResultEncoder;
import io.muster.codecs.ReportScoreEncoder;
import io.muster.codecs.ResultNotedDecoder;
import io.muster.codecs.ScoreOperator;
import io.muster.codecs.ScoreOrder;
import io.muster.codecs.ScoreRefusalNotedDecoder;
import io.muster.codecs.SetStatusEncoder;
import io.muster.codecs.frame.FrameSchema;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The refusals that keep full tables from losing anything. The world node acknowledges no entry of the feed. */
class FullTablesTest
{
    private static final int FEED_MAX = 1_024;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final UnsafeBuffer request = new UnsafeBuffer(new byte[256]);
    private final Map<Long, Long> requestSeqs = new HashMap<>();
    private final TestLog log = new TestLog(TestLog.SETTINGS
        .with(ClusterSetting.FEED_MAX, FEED_MAX).with(ClusterSetting.BLOCKS_MAX, 1)
        .with(ClusterSetting.CREATE_INTERVAL_MS, 0));
    private TestNode session;
    private TestNode game;
    private TestNode world;

    @BeforeEach
    void logIn()
    {
        log.raiseFeatureLevel(Capability.LOSSLESS_TABLES.level());
        session = TestNode.session(log, 1).up();
        game = TestNode.game(log, 2, 3, "arena").up();
        world = TestNode.world(log, 3).up();
        world.send((it) -> it.add((buffer, at) -> new OfferStoreEncoder().wrapAndApplyHeader(buffer, at, header)
            .storeId(10).accountsId(20).locationId(0).replacedStoreId(0).hasSinks(BooleanType.TRUE).encodedLength()));
        exchange(session, (it) -> it.enterAccount(1, 1, 0, "ann").enterAccount(2, 2, 0, "bob"));
    }

    @Test
    void shouldRefuseANewGameBeforeAResultIsLost()
    {
        long results = 0;
        long games = 0;
        for (; games < FEED_MAX && create(); games++)
        {
            final long id = games + 1;
            exchange(game, (it) -> addResult(it.started(id).accepted(id, 1), id).ended(id));
            results += entriesOf(ResultNotedDecoder.TEMPLATE_ID);
        }

        assertEquals(games, results);
        assertTrue(games > FEED_MAX / 4 && games < FEED_MAX / 2, games + " games");
    }

    @Test
    void shouldHoldTheResultOfARunningGameBackInsteadOfLosingIt()
    {
        create();
        exchange(game, (it) -> it.started(1).accepted(1, 1));
        List<Integer> pausesMs = List.of();
        int sent = 0;
        int results = 0;
        for (; pausesMs.isEmpty() && sent < FEED_MAX; sent++)
        {
            game.send((it) -> addResult(it, 1));
            pausesMs = game.receive(CommandsHeldDecoder.TEMPLATE_ID, (buffer, at) ->
                new CommandsHeldDecoder().wrapAndApplyHeader(buffer, at, new MessageHeaderDecoder()).retryMs());
            results += entriesOf(ResultNotedDecoder.TEMPLATE_ID);
        }

        assertEquals(List.of(1_000), pausesMs);
        assertEquals(sent - 1, results);
        assertEquals(0, log.engine().refusals(RefusalCode.FEED_FULL));
    }

    @Test
    void shouldRefuseOnlyTheGuildWhoseEntriesPileUp()
    {
        final long guildId = log.timestampMs();
        found(1, "owls");
        for (int i = 0; i < FEED_MAX / 2; i++)
        {
            send(1, new DescribeGuildEncoder().wrapAndApplyHeader(request, 0, header).guildId(guildId)
                .admission(GuildAdmission.OPEN).description("").limit());
        }
        assertTrue(log.engine().refusals(RefusalCode.FEED_FULL) > 0);
        entriesOf(GuildChangedDecoder.TEMPLATE_ID);

        found(2, "larks");

        assertEquals(1, entriesOf(GuildChangedDecoder.TEMPLATE_ID));
    }

    @Test
    void shouldKeepAnOfflineAccountInvisibleAndRefuseTheNextStatus()
    {
        final int length =
            new SetStatusEncoder().wrapAndApplyHeader(request, 0, header).status(PresenceState.INVISIBLE).limit();
        send(1, length);
        exchange(session, (it) -> it.leave(1, 1));

        send(2, length);

        assertEquals(1, log.engine().refusals(RefusalCode.STATUSES_FULL));
    }

    @Test
    void shouldAskForBlocksAgainUntilTheyHaveRoom()
    {
        assertEquals(List.of(0, 1), List.of(block(1), block(2)));
        log.addRestoredReplica();

        exchange(session, (it) -> it.leave(1, 1));

        assertEquals(0, block(2));
    }

    @Test
    void shouldAnnounceAScoreForAnUnknownLeaderboard()
    {
        assertEquals(1, score("typo", 1, ScoreRefusalNotedDecoder.TEMPLATE_ID));
    }

    @Test
    void shouldAskForTheBanOfAnOfflineAccountAtItsFirstScore()
    {
        game.send((it) -> it.add((buffer, at) -> new DefineLeaderboardEncoder().wrapAndApplyHeader(buffer, at, header)
            .key(0).board(Keyword.of("laps")).scoreOperator(ScoreOperator.BEST).order(ScoreOrder.DESCENDING)
            .subOrder(ScoreOrder.ASCENDING).schedule("").zone("UTC").rewards("").encodedLength()));

        assertEquals(List.of(0, 1, 0),
            Stream.of(1, 77, 77).map((id) -> score("laps", id, BanWantedDecoder.TEMPLATE_ID)).toList());
    }

    /** @return the new entries of the feed that have a template. */
    private int score(final String board, final long accountId, final int templateId)
    {
        game.send((it) -> it.add((buffer, at) -> new ReportScoreEncoder().wrapAndApplyHeader(buffer, at, header)
            .key(0).board(Keyword.of(board)).accountId(accountId).value(5).encodedLength()));
        return entriesOf(templateId);
    }

    private BatchBuilder addResult(final BatchBuilder batch, final long instanceId)
    {
        return batch.add((buffer, at) ->
        {
            final ReportResultEncoder result =
                new ReportResultEncoder().wrapAndApplyHeader(buffer, at, header).instanceId(instanceId);
            result.seatsCount(1).next().rank((short)1);
            result.playersCount(0);
            result.releasedCount(0);
            return result.encodedLength();
        });
    }

    /** @return the requests to send the blocks again. */
    private int block(final long userId)
    {
        session.send((it) -> it.add((buffer, at) ->
        {
            final MirrorBlocksEncoder blocks = new MirrorBlocksEncoder().wrapAndApplyHeader(buffer, at, header)
                .userId(userId).afterId(0).lastId(Long.MAX_VALUE).total(1);
            blocks.blockedCount(1).next().accountId(9);
            return blocks.encodedLength();
        }));
        return session.receive(BlocksWantedDecoder.TEMPLATE_ID, (buffer, at) -> at).size();
    }

    private boolean create()
    {
        exchange(session, (it) -> it.create(1, requestSeqs.merge(1L, 1L, Long::sum), "arena", 0));
        return log.engine().refusals(RefusalCode.FEED_FULL) == 0;
    }

    private void found(final long userId, final String name)
    {
        send(userId, new NameGuildEncoder().wrapAndApplyHeader(request, 0, header).guildId(0).nameKeyHigh(userId)
            .nameKeyLow(userId).admission(GuildAdmission.OPEN).name(name).folded(name).limit());
    }

    private void send(final long userId, final int length)
    {
        exchange(session, (it) -> it.request(userId, requestSeqs.merge(userId, 1L, Long::sum), request, length));
    }

    /** Sends commands, and drops the events. */
    private static void exchange(final TestNode node, final Consumer<BatchBuilder> commands)
    {
        node.send(commands);
        node.receive(0, (buffer, at) -> at);
    }

    private int entriesOf(final int templateId)
    {
        final List<Integer> received = world.receive(FeedAppendedDecoder.TEMPLATE_ID, (buffer, at) ->
        {
            final UnsafeBuffer message = new UnsafeBuffer(0, 0);
            new FeedAppendedDecoder().wrapAndApplyHeader(buffer, at, new MessageHeaderDecoder()).wrapMessage(message);
            return FrameSchema.templateId(message, 0);
        });
        world.heartbeat();
        return Collections.frequency(received, templateId);
    }
}
