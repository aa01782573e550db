package io.muster.game.worker;

import io.muster.codecs.AssignStandbyEncoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.KeepSeatsEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.StartStandbyEncoder;
import io.muster.codecs.TakeOverEncoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.game.journal.Journal;
import io.muster.game.standby.Standbys;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

import static io.muster.codecs.RefusalCode.AREA_FULL;
import static io.muster.codecs.RefusalCode.NONE;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Transfers of an instance with a standby, which must make the same calls and lose no reply. */
class TravelTakeoverTest
{
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final TravelFixture primary = new TravelFixture(new PortalGame.Type(false), Journal.off());
    private final TravelFixture standby = new TravelFixture(new PortalGame.Type(false), Journal.off());

    @BeforeEach
    void begin()
    {
        primary.node.start(1, "portal", 0);
        primary.seat("ada", "bob");
    }

    @AfterEach
    void checkThatTheCopiesAgree()
    {
        assertEquals(0, standby.node.counted.standbysDiverged.get());
        assertEquals(List.of(), standby.node.failures);
    }

    @Test
    void shouldRepeatTheCallsForGroupsOnTheStandby()
    {
        pair();
        primary.offer(2, "cat", 2, NONE);
        primary.offer(3, "unwanted", 2, NONE);
        primary.offer(2, "cat", 2, NONE);
        primary.offer(3, "dan", 2, NONE);
        primary.input("group");
        primary.replyForGroup(1, NONE, 1, 2, 3);
        primary.offer(0, "ada", 0, RefusalCode.SEAT_DECLINED);
        run(50);

        final List<String> calls = primary.type.take();
        assertEquals("refused 0 SEAT_DECLINED", calls.get(calls.size() - 1));
        assertEquals(calls, standby.type.take());
    }

    @ParameterizedTest
    @ValueSource(booleans = { true, false })
    void shouldAskAgainForRefusalsThatOnlyThePrimaryHasGot(final boolean isInSeed)
    {
        askAndPair("home group", isInSeed);
        primary.reply(AREA_FULL);
        primary.replyForGroup(2, AREA_FULL, 1, 2);

        takeOver(isInSeed ? 0 : 2);
        assertEquals(List.of("send 1", "request 2: 1 2 to cave level3"), standby.commands());
        for (int i = 0; i < 2; i++)
        {
            standby.reply(AREA_FULL);
            standby.replyForGroup(2, AREA_FULL, 1, 2);
        }

        assertEquals(List.of("refused 0 AREA_FULL", "refused 0 AREA_FULL", "refused 1 AREA_FULL"), standby.type.take());
    }

    @Test
    void shouldNotAskAgainAfterAReplyThatTheStandbyHasGot()
    {
        askAndPair("home group", false);
        primary.reply(AREA_FULL);
        primary.replyForGroup(2, AREA_FULL, 1, 2);
        run(50);

        takeOver(2);

        assertEquals(List.of(), standby.commands());
    }

    @ParameterizedTest
    @ValueSource(booleans = { true, false })
    void shouldStillEndAGameThatWaitsForItsPlayersToGoHome(final boolean isInSeed)
    {
        askAndPair("home end", isInSeed);

        takeOver(isInSeed ? 0 : 1);
        standby.reply(NONE);

        assertEquals(List.of("handOver 0", "leave 0", "terminate"), standby.type.take());
    }

    private void askAndPair(final String input, final boolean isInSeed)
    {
        if (isInSeed)
        {
            primary.input(input);
        }
        pair();
        if (!isInSeed)
        {
            primary.input(input);
        }
        run(50);
    }

    private void pair()
    {
        standby.node.event(new StartStandbyEncoder().wrapAndApplyHeader(standby.node.messages.buffer, 0, header)
            .instanceId(1).epoch(1).nodeId(11).playEndpoint("").limit());
        primary.node.event(new AssignStandbyEncoder().wrapAndApplyHeader(primary.node.messages.buffer, 0, header)
            .instanceId(1).epoch(1).nodeId(12).playEndpoint("").limit());
        run(200);
    }

    private void run(final int ms)
    {
        for (int i = 0; i < ms; i++)
        {
            advance(primary.node, standby.node);
            advance(standby.node, primary.node);
        }
    }

    private static void advance(final WorkerFixture node, final WorkerFixture peer)
    {
        node.advance(1);
        node.channel.toPlayers().read((nodeId, packet, index, length) ->
        {
            if (Standbys.isPacket(FrameSchema.templateId(packet, index)))
            {
                peer.channel.fromPlayers().write(1, packet, index, length);
            }
        });
    }

    /** @param appliedCommands those of the primary since the pair began. */
    private void takeOver(final long appliedCommands)
    {
        final KeepSeatsEncoder seats =
            new KeepSeatsEncoder().wrapAndApplyHeader(standby.node.messages.buffer, 0, header).instanceId(1);
        seats.usersCount(2).next().userId(1).isAttached(BooleanType.TRUE).next().userId(2).isAttached(BooleanType.TRUE);
        standby.node.event(seats.limit());
        standby.node.event(new TakeOverEncoder().wrapAndApplyHeader(standby.node.messages.buffer, 0, header)
            .instanceId(1).commandCount(appliedCommands).limit());
        standby.node.work();
    }
}
