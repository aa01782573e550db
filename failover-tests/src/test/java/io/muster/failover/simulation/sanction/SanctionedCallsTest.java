package io.muster.failover.simulation.sanction;

import io.muster.codecs.CallRefusedDecoder;
import io.muster.codecs.ChangeLeaderboardEncoder;
import io.muster.codecs.ChatEntryKind;
import io.muster.codecs.DefineLeaderboardEncoder;
import io.muster.codecs.FindProfileEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.LeaderboardChange;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.ReadBalancesEncoder;
import io.muster.codecs.ReadDocumentEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RenameAccountEncoder;
import io.muster.codecs.ReportMessageEncoder;
import io.muster.codecs.ReportScoreEncoder;
import io.muster.codecs.ScoreOperator;
import io.muster.codecs.ScoreOrder;
import io.muster.codecs.world.ChatChannels;
import io.muster.codecs.world.StoreLimits;
import io.muster.codecs.world.Writers;
import io.muster.failover.simulation.player.PlayerFacet;
import io.muster.failover.simulation.player.SimulatedPlayer;
import io.muster.failover.simulation.runtime.SeededRandom;
import io.muster.failover.simulation.store.StoreFeature;
import io.muster.failover.simulation.world.SimulatedWorld;
import io.muster.world.chat.Chat;
import io.muster.world.chat.ChatEntry;
import io.muster.world.link.Outbox;
import io.muster.world.store.Change;
import io.muster.world.store.Write;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.nio.ByteOrder;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * The rows of docs/reference/sanctions.md about documents, reports, profiles, rewards and the store. Bob is sanctioned.
 */
class SanctionedCallsTest implements PlayerFacet
{
    private static final long LOBBY = ChatChannels.parse("lobby");
    private static final long BOARD = Keyword.of("cup");

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final StoreFeature store = new StoreFeature();
    private final SimulatedWorld world = SimulatedWorld.scripted(1, store);
    private final SimulatedPlayer ada;
    private final SimulatedPlayer bob;
    private final long bobId;

    /** Far above the event numbers with which other frames begin. */
    private long callId = 1L << 40;
    private RefusalCode reply;

    SanctionedCallsTest()
    {
        world.players().addFacet((player) -> this);
        ada = world.players().add();
        bob = world.players().add();
        bobId = store.accountOf(bob);
        world.await("Convergence", 10_000, () -> ada.isFree() && bob.isFree(), "a player cannot log in");
    }

    @ParameterizedTest
    @EnumSource(names = { "MUTE", "BLOCK", "KICK" })
    void shouldKeepDocumentsProfileAndStore(final ScriptedSanction sanction)
    {
        write(1, Change.put(StoreLimits.RATINGS, "duel", StoreLimits.ABSENT, new byte[1]));
        sanction.impose(world, store, bob, ada);
        write(2, Change.add("coins", 5, "win"));

        assertEquals(RefusalCode.NONE, readDocumentOfBob());
        assertEquals(RefusalCode.NONE,
            call(ada, new FindProfileEncoder().wrapAndApplyHeader(buffer, 0, header).name("" + bobId).limit()));
        sanction.letReturn(world, store, bob);
        assertEquals(RefusalCode.NONE,
            call(bob, new ReadBalancesEncoder().wrapAndApplyHeader(buffer, 0, header).limit()));
        assertEquals(Map.of("coins", 5L), store.rows().peek(bobId).balances());
    }

    @Test
    void shouldShowNoDocumentOfADeletedAccount()
    {
        write(1, Change.put(StoreLimits.RATINGS, "duel", StoreLimits.ABSENT, new byte[1]));
        ScriptedSanction.DELETION.impose(world, store, bob, ada);

        assertEquals(RefusalCode.OWNER_DELETED, readDocumentOfBob());
    }

    @Test
    void shouldRefuseANewNameOfAMutedPlayer()
    {
        ScriptedSanction.MUTE.impose(world, store, bob, ada);

        assertEquals(RefusalCode.MUTED,
            call(bob, new RenameAccountEncoder().wrapAndApplyHeader(buffer, 0, header).name("Rude").limit()));
    }

    @ParameterizedTest
    @EnumSource
    void shouldAcceptTheReportOfAMessageWhateverHasHappenedToItsAuthor(final ScriptedSanction sanction)
    {
        post(bob);
        sanction.impose(world, store, bob, ada);

        assertEquals(RefusalCode.NONE, report(ada));
    }

    @ParameterizedTest
    @EnumSource(names = { "MUTE", "BLOCK", "KICK" })
    void shouldAcceptTheReportOfASanctionedPlayer(final ScriptedSanction sanction)
    {
        post(ada);
        sanction.impose(world, store, bob, ada);
        sanction.letReturn(world, store, bob);

        assertEquals(RefusalCode.NONE, report(bob));
    }

    @ParameterizedTest
    @CsvSource({ "BAN,0,2", "MUTE,2,1", "BLOCK,2,1", "KICK,2,1", "DELETION,0,2" })
    void shouldPassOnTheRewardOfABannedOrDeletedAccountOnly(
        final ScriptedSanction sanction, final long cupsOfBob, final long cupsOfAda)
    {
        store.command((into, head) -> new DefineLeaderboardEncoder().wrapAndApplyHeader(into, 0, head).key(1)
            .board(BOARD).scoreOperator(ScoreOperator.BEST).order(ScoreOrder.DESCENDING).subOrder(ScoreOrder.ASCENDING)
            .schedule("").zone("UTC").rewards("1:cups=2 2:cups=1").limit());
        Stream.of(ada, bob).forEach((it) -> store.command((into, head) -> new ReportScoreEncoder()
            .wrapAndApplyHeader(into, 0, head).key(0).board(BOARD).accountId(store.accountOf(it))
            .value(it == bob ? 9 : 5).subValue(0).instanceId(1).tick(1).limit()));
        world.run(200);
        sanction.impose(world, store, bob, ada);
        store.command((into, head) -> new ChangeLeaderboardEncoder().wrapAndApplyHeader(into, 0, head).key(2)
            .board(BOARD).accountId(0).change(LeaderboardChange.CLOSE).limit());

        world.await("Convergence", 10_000, () -> cupsOf(ada) > 0, "no reward");
        world.run(200);
        assertEquals(List.of(cupsOfBob, cupsOfAda), List.of(cupsOf(bob), cupsOf(ada)));
    }

    private long cupsOf(final SimulatedPlayer player)
    {
        return store.rows().peek(store.accountOf(player)).balances().getOrDefault("cups", 0L);
    }

    private void write(final long number, final Change change)
    {
        store.rows().write(new Write(bobId, Writers.ofOperator(1), number, 0, 0, false, List.of(change)));
        world.run(100);
    }

    private RefusalCode readDocumentOfBob()
    {
        return call(ada, new ReadDocumentEncoder().wrapAndApplyHeader(buffer, 0, header)
            .owner(bobId).collection(StoreLimits.RATINGS).start(0).name("duel").limit());
    }

    private void post(final SimulatedPlayer author)
    {
        new Chat(store.rows(), new Outbox(() -> {}), () -> 0)
            .post(LOBBY, 1, new ChatEntry(ChatEntryKind.TEXT, store.accountOf(author), author.userId(), 0, "rude"));
        world.run(100);
    }

    private RefusalCode report(final SimulatedPlayer reporter)
    {
        return call(reporter, new ReportMessageEncoder().wrapAndApplyHeader(buffer, 0, header)
            .channelId(LOBBY).number(1).reason("rude").limit());
    }

    /** Sends the call in the buffer. @return its refusal, or NONE for another reply. */
    private RefusalCode call(final SimulatedPlayer caller, final int length)
    {
        reply = null;
        buffer.putLong(MessageHeaderEncoder.ENCODED_LENGTH, ++callId, ByteOrder.LITTLE_ENDIAN);
        caller.send(buffer, length);
        world.await("Convergence", 10_000, () -> reply != null, "a call has no reply");

        return reply;
    }

    @Override
    public void act(final SeededRandom random)
    {
        // The tests act.
    }

    @Override
    public void onFrame(final int templateId, final DirectBuffer frame)
    {
        if (frame.capacity() >= MessageHeaderDecoder.ENCODED_LENGTH + Long.BYTES &&
            frame.getLong(MessageHeaderDecoder.ENCODED_LENGTH, ByteOrder.LITTLE_ENDIAN) == callId)
        {
            reply = templateId != CallRefusedDecoder.TEMPLATE_ID ? RefusalCode.NONE :
                new CallRefusedDecoder().wrapAndApplyHeader(frame, 0, new MessageHeaderDecoder()).code();
        }
    }
}
