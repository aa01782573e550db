package io.muster.game.worker;

import io.muster.codecs.BooleanType;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.StartInstanceEncoder;
import io.muster.game.journal.JournalReplay;
import io.muster.game.log.LogWriter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static io.muster.codecs.RefusalCode.NONE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Both ends of the transfer of a group. The journal of each test must replay without a difference. */
class GroupTravelTest
{
    private static final String ADA_HANDED = "handed 1 {\"name\":\"ada\"}";
    private static final String BOB_HANDED = "handed 2 {\"name\":\"bob\"}";

    @TempDir
    private Path dir;
    private final PortalGame.Type game = new PortalGame.Type(false);
    private TestCapture capture;
    private TravelFixture worker;

    @BeforeEach
    void begin()
    {
        capture = new TestCapture(dir);
        worker = new TravelFixture(game, capture.journal());
    }

    @AfterEach
    void replay()
    {
        worker.node.advance(20);
        capture.flush();
        final JournalReplay replay = capture.replay(1, List.of(game), 0);
        capture.close();

        assertEquals(List.of(), worker.node.failures);
        assertNull(replay.difference());
        assertTrue(replay.calls() > 0);
    }

    private void start(final String... names)
    {
        worker.node.start(1, "portal", 0);
        worker.seat(names);
    }

    @Test
    void shouldAskForAllMembersBeforeTheFirstLeaves()
    {
        start("ada", "bob");
        worker.input("group party");
        assertEquals(List.of("request 1: 1 2 to cave level3"), worker.commands());
        assertEquals(List.of("refused 0 REQUEST_PENDING"), game.take());

        worker.replyForGroup(1, NONE, 1, 2);

        assertEquals(List.of("handOver 0", "handOver 1", "leave 0", "leave 1"), game.take());
        assertEquals(List.of(ADA_HANDED, BOB_HANDED), worker.commands());
    }

    @Test
    void shouldAskOnceForAGroupWhosePlayerFloodsThePortal()
    {
        start("ada");
        for (int inputSeq = 1; inputSeq <= 3; inputSeq++)
        {
            worker.node.input(1, 1, inputSeq, "crowd");
        }
        worker.node.advance(20);

        assertEquals(List.of("request 1: party 1 to forest"), worker.commands());
        assertEquals(Collections.nCopies(3 * PortalGame.CROWD - 1, "refused 0 REQUEST_PENDING"), game.take());
    }

    @Test
    void shouldNotMultiplyTheRequestsOfAGameThatAsksAgainForEachRefusedMember()
    {
        start("stubborn", "stubborn");
        worker.input("group");
        worker.commands();

        worker.replyForGroup(1, RefusalCode.GAME_NODES_FULL, 1, 2);
        worker.node.advance(20);
        worker.node.advance(20);

        assertEquals(List.of("request 2: 1 2 to cave level3"), worker.commands());
        assertEquals(List.of("refused 0 GAME_NODES_FULL", "refused 1 GAME_NODES_FULL", "refused 0 REQUEST_PENDING",
            "refused 1 REQUEST_PENDING"), game.take());
    }

    @Test
    void shouldKeepAllIfTheGameKeepsOne()
    {
        start("ada", "kept");
        worker.input("group");
        worker.commands();

        worker.replyForGroup(1, NONE, 1, 2);
        worker.replyForGroup(1, RefusalCode.TRANSFER_DECLINED, 1, 2);

        assertEquals(List.of("handOver 0", "handOver 1", "refused 0 TRANSFER_DECLINED", "refused 1 TRANSFER_DECLINED"),
            game.take());
        assertEquals(List.of("kept 2", "kept 1"), worker.commands());
    }

    @Test
    void shouldKeepAllIfAMemberHasLeft()
    {
        start("ada", "bob");
        worker.input("group");
        worker.node.vacate(1, 2);
        worker.commands();

        worker.replyForGroup(1, NONE, 1, 2);

        assertEquals(List.of("leave 1", "refused 0 PARTY_CHANGED"), game.take());
        assertEquals(List.of("kept 1"), worker.commands());
    }

    @Test
    void shouldSendAMemberThatTheGameReleasesAfterItsDecision()
    {
        start("host", "bob");

        worker.replyForGroup(0, NONE, 1, 2);

        assertEquals(List.of("handOver 0", "handOver 1", "leave 0", "leave 1"), game.take());
        assertEquals(List.of("handed 1 {\"name\":\"host\"}", BOB_HANDED), worker.commands());
    }

    @Test
    void shouldLetAllMembersLeaveAGameThatEndsWithTheFirst()
    {
        start("closer", "bob");

        worker.replyForGroup(0, NONE, 1, 2);

        assertEquals(List.of("handOver 0", "handOver 1", "leave 0", "leave 1", "terminate"), game.take());
        assertTrue(worker.commands().contains(BOB_HANDED));
    }

    @Test
    void shouldJoinAGroupOnlyAfterTheGameHasAcceptedAll()
    {
        start();
        worker.offer(0, "ada", 2, NONE);
        assertEquals(List.of(), game.take());

        worker.offer(1, "bob", 2, NONE);

        assertEquals(List.of("attempt 0", "attempt 1", "join 0", "join 1"), game.take());
        assertEquals(List.of("accepted 1", "accepted 2"), worker.commands());
    }

    @Test
    void shouldAcceptAllMembersBeforeTheFirstJoinAsksForATransfer()
    {
        start();
        worker.offer(0, "passing", 2, NONE);
        worker.offer(1, "passing", 2, NONE);

        assertEquals(List.of("accepted 1", "accepted 2", "send 1", "send 2"), worker.commands());
    }

    @ParameterizedTest
    @ValueSource(ints = { 1, 2 })
    void shouldAcceptNobodyIfAJoinThrows(final int size)
    {
        start();
        for (int seat = 0; seat < size; seat++)
        {
            worker.offer(seat, seat == size - 1 ? "poison" : "ada", size, NONE);
        }

        assertEquals(List.of("declined " + size + " GAME_FAILED", "ended 1 GAME_FAILED"), worker.commands());
        assertEquals(1, worker.node.failures.size());
        worker.node.failures.clear();
    }

    @Test
    void shouldTurnAllBackIfAJoinThrowsAfterAnotherHasAskedForATransfer()
    {
        start();

        worker.offer(0, "passing", 2, NONE);
        worker.offer(1, "poison", 2, NONE);

        assertEquals(List.of("declined 2 GAME_FAILED", "ended 1 GAME_FAILED"), worker.commands());
        assertEquals(1, worker.node.failures.size());
        worker.node.failures.clear();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        eve      | send 2, request 2: party 2 to forest
        unwanted | request 1: party 2 to forest
        """)
    void shouldKeepTheActionsOfALeaveBehindThoseOfTheAttemptBeforeIt(final String last, final String expected)
    {
        start("guide", "bob");

        worker.offer(2, "pushy", 2, NONE);
        worker.offer(3, last, 2, NONE);

        assertEquals(expected,
            String.join(", ", worker.commands().stream().filter((it) -> it.matches("(send|request) .*")).toList()));
    }

    @ParameterizedTest
    @ValueSource(ints = { 1, 2 })
    void shouldLetOnlyItsFoundersIntoARoomThatLocksAtItsStart(final int founders)
    {
        worker.node.start(1, "portal", PortalGame.LOCKED_SEATS);
        worker.commands();

        IntStream.range(0, founders).forEach((seat) -> worker.offer(seat, "ada", founders == 1 ? 0 : founders, NONE));
        worker.offer(founders, "stranger", 0, NONE);

        assertEquals(Stream.concat(IntStream.rangeClosed(1, founders).mapToObj((it) -> "accepted " + it),
            Stream.of("declined " + (founders + 1) + " INSTANCE_LOCKED")).toList(), worker.commands());
    }

    @Test
    void shouldReportOnceAMemberThatDoesNotAcknowledgeItsEvents()
    {
        start("ada", "bob");
        worker.input("shout");
        worker.replyForGroup(0, NONE, 1, 2);
        worker.node.stall(1_900);
        assertEquals(List.of(BOB_HANDED), worker.commands());

        worker.node.stall(200);
        worker.node.advance(40);

        assertEquals(List.of("waits for 1"), worker.commands());
    }

    @Test
    void shouldJoinNobodyIfTheGameEndsAtTheLastAttempt()
    {
        start();
        worker.offer(0, "ada", 2, NONE);
        worker.offer(1, "fatal", 2, NONE);

        assertEquals(List.of("attempt 0", "attempt 1", "terminate"), game.take());
        assertEquals("declined 2 INSTANCE_ENDED", worker.commands().get(0));
    }

    @Test
    void shouldJoinNobodyIfTheGameDeclinesOne()
    {
        start();
        worker.offer(0, "ada", 3, NONE);
        worker.offer(1, "unwanted", 3, NONE);
        worker.offer(2, "cat", 3, NONE);

        assertEquals(List.of("attempt 0", "attempt 1"), game.take());
        assertEquals(List.of("declined 2 NONE Not you"), worker.commands());
    }

    @Test
    void shouldGiveUpAGroupWhoseMemberIsVacated()
    {
        start();
        worker.offer(0, "ada", 2, NONE);
        worker.node.vacate(1, 1);
        worker.offer(1, "bob", 2, NONE);

        assertEquals(List.of(), game.take());
        assertEquals(List.of(), worker.commands());
    }

    @Test
    void shouldGiveTheCodeAfterTheJoinOfAMemberThatReturns()
    {
        start();

        worker.offer(0, "ada", 0, RefusalCode.SEAT_DECLINED);

        assertEquals(List.of("attempt 0", "join 0", "refused 0 SEAT_DECLINED"), game.take());
    }

    @Test
    void shouldHandOverThePlayersOfAGameThatEndsRightAfterAsking()
    {
        start("ada");
        worker.input("home end");
        worker.offer(1, "late", 0, NONE);
        assertEquals(List.of("send 1", "declined 2 INSTANCE_ENDED"), worker.commands());

        worker.reply(NONE);

        assertEquals(List.of("handOver 0", "leave 0", "terminate"), game.take());
        assertEquals(List.of("over 1 INSTANCE_ENDED", ADA_HANDED, "ended 1 INSTANCE_ENDED"), worker.commands());
    }

    @ParameterizedTest
    @CsvSource({ "7, true", "8, false" })
    void shouldEndAnOldJarBeforeASingleTransferOnlyAsTheLastReleaseDoes(final int level, final boolean endsAtOnce)
    {
        worker = new TravelFixture(game, capture.journal(), true);
        worker.node.startAtLevel(level, 1, "portal");
        worker.seat("ada");

        worker.input("home end");

        assertEquals(endsAtOnce, game.take().contains("terminate"));
    }

    @Test
    void shouldEndAfterARefusal()
    {
        start("ada");
        worker.input("home end");

        worker.reply(RefusalCode.CLIENT_OUTDATED);

        assertEquals(List.of("terminate"), game.take());
    }

    @ParameterizedTest
    @EnumSource(names = { "GAME_NODES_FULL", "GAME_TYPE_UNKNOWN", "AREA_FULL" })
    void shouldAskAgainForThePlayersOfAnEndedGameUntilTheAreaHasRoom(final RefusalCode code)
    {
        start("ada");
        worker.input("home end");
        for (int attempt = 0; attempt < 3; attempt++)
        {
            assertEquals(List.of("send 1"), worker.commands());
            worker.reply(code);
            worker.node.advance(2_000);
        }

        worker.reply(NONE);

        assertEquals(List.of("handOver 0", "leave 0", "terminate"), game.take());
        assertTrue(worker.commands().contains(ADA_HANDED));
    }

    @Test
    void shouldNotRefuseTheInputsThatAnEndedGameDropsAsTooMany()
    {
        start("ada");
        worker.input("home end");
        worker.reply(RefusalCode.GAME_NODES_FULL);

        IntStream.rangeClosed(0, WorkerFixture.LIMITS.seatInputsMax()).forEach((i) -> worker.input("shout"));

        assertEquals(List.of(), worker.node.packets().stream().filter((it) -> it.contains("refused")).toList());
    }

    @Test
    void shouldAskAgainForTheGroupOfAnEndedGameUntilTheAreaHasRoom()
    {
        start("ada");
        worker.input("party end");
        worker.commands();
        worker.groupArea = Keyword.of("forest");
        worker.replyForGroup(1, RefusalCode.GAME_NODES_FULL, 1);
        worker.node.advance(2_000);
        assertEquals(List.of("request 1: party 1 to forest"), worker.commands());

        worker.replyForGroup(1, NONE, 1);

        assertEquals(List.of("handOver 0", "leave 0", "terminate"), game.take());
    }

    @Test
    void shouldLogATransferToAnUnknownAreaOrGame()
    {
        start("ada", "bob");
        worker.input("home group");
        final List<String> lines = new CopyOnWriteArrayList<>();

        try (LogWriter writer = LogWriter.ofProcess(lines::add, lines::add))
        {
            writer.start();
            worker.reply(RefusalCode.AREA_UNKNOWN);
            worker.replyForGroup(2, RefusalCode.GAME_TYPE_UNKNOWN, 1, 2);
        }

        assertEquals(List.of("town is refused with AREA_UNKNOWN", "cave is refused with GAME_TYPE_UNKNOWN"),
            lines.stream().map((it) -> it.replaceFirst(".* a transfer to ", "")).toList());
    }

    @Test
    void shouldEndWithoutAReplyAfterThirtySeconds()
    {
        start("ada");
        worker.input("home end");

        worker.node.stall(29_000);
        assertEquals(List.of(), game.take());
        worker.node.stall(2_000);
        assertEquals(List.of("terminate"), game.take());
    }

    @Test
    void shouldNotCountTheTimeWithoutAMasterTowardsTheThirtySeconds()
    {
        start("ada");
        worker.input("home end");
        worker.node.counted.masterLate.set(1);
        worker.node.advance(50_000);
        assertEquals(List.of("send 1"), worker.commands());
        worker.node.counted.masterLate.set(0);

        worker.node.stall(28_000);
        assertEquals(List.of(), game.take());
        worker.node.stall(3_000);
        assertEquals(List.of("terminate"), game.take());
    }

    @Test
    void shouldRefuseAGroupAndEndAtOnceBelowLevelSeven()
    {
        worker.node.startAtLevel(6, 1, "portal");
        worker.seat("ada", "bob");

        worker.input("group");
        assertEquals(List.of("refused 0 TEMPLATE_UNKNOWN", "refused 1 TEMPLATE_UNKNOWN"), game.take());
        assertEquals(List.of(), worker.commands());

        worker.input("home end");
        assertEquals(List.of("terminate"), game.take());
    }

    @Test
    void shouldStartAPrivateInstanceThatNoPlayerMayCreate()
    {
        start();
        final WorkerFixture node =
            new WorkerFixture(WorkerFixture.LIMITS, new PortalGame.Type("cave", false, false, new ArrayList<>()));
        node.start(1, "cave", 0);
        final int length = node.messages.startInstance(2, "cave", 0);
        new StartInstanceEncoder().wrap(node.messages.buffer, MessageHeaderEncoder.ENCODED_LENGTH)
            .isPrivate(BooleanType.TRUE);
        node.event(length);
        node.work();

        assertEquals(List.of("not started CREATE_FORBIDDEN", "started 2"), node.commands());
    }
}
