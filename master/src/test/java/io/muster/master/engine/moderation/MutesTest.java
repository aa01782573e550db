package io.muster.master.engine.moderation;

import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.MuteAccountEncoder;
import io.muster.codecs.MutesAppliedDecoder;
import io.muster.codecs.UnmuteAccountEncoder;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import io.muster.master.engine.findrecords.FindRecordsBuilder;
import io.muster.master.engine.findrecords.QueryResult;
import io.muster.master.engine.settings.FeatureLevel;
import org.junit.jupiter.api.Test;

import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class MutesTest
{
    private static final long ANN = 77;
    private static final long LOBBY = 5;
    private static final long NO_END = Long.MAX_VALUE;

    private final TestLog log = TestLog.atLevel(FeatureLevel.WORLD);
    private final TestNode world = TestNode.world(log, 3).up();
    private final TestNode session = TestNode.session(log, 1).up();

    @Test
    void shouldSendAMuteToTheSessionNodeOnceAndAgainAfterEachLoginOnARestoredReplica()
    {
        session.exchange((it) -> it.enterAccount(11, ANN, 0, "ann"));
        world.receive();

        assertEquals(List.of("MutesApplied 1 NONE"), mute(ANN, LOBBY, 0, "spam"));
        assertEquals(List.of("MutesApplied 0 NONE"), mute(ANN, LOBBY, 0, "spam"));
        final String muted = "UserMuteChanged 1 channel 5 until " + NO_END + " spam";
        assertEquals(List.of(muted), session.receive());

        log.addRestoredReplica();
        assertTrue(session.exchange((it) -> it.resume(12, 1, 0)).contains(muted));
    }

    @Test
    void shouldSendTheMutesOfAnAccountThatWasOfflineAfterItsLogin()
    {
        mute(ANN, 0, 0, "first");
        mute(ANN, 0, log.timestampMs() + 60_000, "second");

        final List<String> events = session.exchange((it) -> it.enterAccount(11, ANN, 0, "ann"));

        assertEquals(2, events.size(), events::toString);
        assertTrue(events.get(1).matches("UserMuteChanged 1 channel 0 until \\d{1,15} second"), events::toString);
    }

    @Test
    void shouldLiftTheMuteOfOneChannelOrAll()
    {
        session.exchange((it) -> it.enterAccount(11, ANN, 0, "ann"));
        LongStream.range(0, 3).forEach((channel) -> mute(ANN, channel, 0, "why"));
        session.receive();

        assertEquals(List.of("MutesApplied 1 NONE"), unmute(2));
        assertEquals(List.of("UserMuteChanged 1 channel 2 until 0 why"), session.receive());
        assertEquals(List.of("MutesApplied 2 NONE"), unmute(0));
        assertEquals(List.of("MutesApplied 0 NONE"), unmute(0));
    }

    @Test
    void shouldRemoveAMuteAtItsEnd()
    {
        mute(ANN, 0, 0, "stays");
        mute(ANN, LOBBY, log.timestampMs() + 250, "ends");
        log.advance(100);
        assertEquals(List.of("stays", "ends"), reasons());

        log.advance(300);

        assertEquals(List.of("stays"), reasons());
    }

    @Test
    void shouldRefuseWhatIsBeyondALimitAndChangeNothing()
    {
        LongStream.range(0, Mutes.OF_ACCOUNT_MAX).forEach((channel) -> mute(ANN, channel, 0, "why"));

        assertEquals(List.of("MutesApplied 0 MUTES_TOO_MANY"), mute(ANN, Mutes.OF_ACCOUNT_MAX, 0, "more"));
        assertEquals(List.of("MutesApplied 0 MUTE_ENDED"), mute(ANN, 0, 1, "over"));
        assertEquals(List.of("MutesApplied 0 ACCOUNT_UNKNOWN"), mute(0, 0, 0, "visitors"));
        assertEquals(Collections.nCopies(Mutes.OF_ACCOUNT_MAX, "why"), reasons());
    }

    @Test
    void shouldRefuseANewMuteButReplaceAKnownOneWhenTheTableIsFull()
    {
        LongStream.rangeClosed(1, log.engine().settings().inForce().mutesMax()).forEach((id) -> mute(id, 0, 0, ""));

        assertEquals(List.of("MutesApplied 0 MUTES_FULL"), mute(1, LOBBY, 0, "new"));
        assertEquals(List.of("MutesApplied 1 NONE"), mute(1, 0, 0, "replaced"));
    }

    @Test
    void shouldRestoreMutesAndLiftingsAndKeepTheKnownReasons()
    {
        log.raiseFeatureLevel(FeatureLevel.NEWEST);
        world.receive(MutesAppliedDecoder.TEMPLATE_ID, (buffer, offset) -> offset);
        LongStream.range(0, 3).forEach((channel) -> mute(ANN, channel, 0, "why" + channel));
        mute(ANN + 1, 0, 0, "other");
        mute(ANN + 1, LOBBY, 0, "other");
        final Mutes mutes = log.engine().mutes();

        mutes.restoreLifting(ANN, 0, false);
        mutes.restoreLifting(ANN + 1, 0, true);
        assertTrue(mutes.restore(ANN, 1, new byte[0], 4, 9));
        assertTrue(mutes.restore(ANN, LOBBY, new byte[]{ 'x' }, 4, 0));

        assertEquals(List.of("", "why1", "why2"), reasons().stream().sorted().toList());
        assertEquals(List.of(false, false, true, true),
            LongStream.of(0, 1, 2, LOBBY).mapToObj(this::isMuted).toList());
        assertEquals(Mutes.OF_ACCOUNT_MAX - 3,
            LongStream.range(10, 40).filter((channel) -> mutes.restore(ANN, channel, new byte[0], 4, 0)).count());
    }

    private boolean isMuted(final long channelId)
    {
        return log.engine().mutes().silences(ANN, channelId);
    }

    private List<String> mute(final long accountId, final long channelId, final long untilMs, final String reason)
    {
        return world.exchange((it) -> it.add((buffer, offset) ->
            new MuteAccountEncoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderEncoder())
                .accountId(accountId).channelId(channelId).untilMs(untilMs).reason(reason).channelName("")
                .encodedLength()));
    }

    private List<String> unmute(final long channelId)
    {
        return world.exchange((it) -> it.add((buffer, offset) ->
            new UnmuteAccountEncoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderEncoder())
                .accountId(ANN).channelId(channelId).encodedLength()));
    }

    private List<String> reasons()
    {
        return QueryResult.of(log.engine(), new FindRecordsBuilder("mutes").columns("reason"), 0).rows;
    }
}
