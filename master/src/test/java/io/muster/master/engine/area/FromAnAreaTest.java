package io.muster.master.engine.area;

import io.muster.codecs.AnnounceTypesEncoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.Capability;
import io.muster.codecs.ChangePartyEncoder;
import io.muster.codecs.ChangeVersionEncoder;
import io.muster.codecs.CreateForCallerEncoder;
import io.muster.codecs.DescribeGameEncoder;
import io.muster.codecs.DescribeVersionEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageLists;
import io.muster.codecs.PartyAction;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ReportResultEncoder;
import io.muster.codecs.SetPartyJoinDataEncoder;
import io.muster.codecs.SubmitPartyTicketEncoder;
import io.muster.codecs.TransferRecordDecoder;
import io.muster.codecs.TravelWithPartyEncoder;
import io.muster.codecs.TravellerRecordDecoder;
import io.muster.codecs.VersionAction;
import io.muster.codecs.VersionLoadedEncoder;
import io.muster.master.engine.Engine;
import io.muster.master.engine.table.Table;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Players in the town, instance 1, ask for rooms and matches, and services ask for them. */
class FromAnAreaTest
{
    private static final long ACCOUNT = 77;

    private final TravelFixture it = new TravelFixture();

    @Test
    void shouldRefuseAsBeforeWithoutTheEdition()
    {
        it.edition = 0;
        it.enter(1, 2);
        it.party(1, 3, 2);
        it.createRoom(1, false, "");
        it.createRoom(3, true, "");
        it.place(1, 4);

        assertEquals(List.of("1 refused ALREADY_SEATED", "3 refused PARTY_MEMBER_BUSY"), it.toPlayers.take());
        assertEquals(List.of("ALREADY_SEATED"), it.toMatch.take());
    }

    @Test
    void shouldTakeAPlayerOutOfAnyAreaFromLevel8On()
    {
        final TravelFixture present = new TravelFixture(Capability.ONE_BEHAVIOUR.level());
        present.edition = 0;
        present.enter(1);

        present.createRoom(1, false, "");

        assertEquals(List.of(), present.toPlayers.take());
        assertEquals(2, present.log.engine().instances());
    }

    @Test
    void shouldIgnoreTheEditionAndTheNewMessagesAtLevel6()
    {
        final TravelFixture released = new TravelFixture(6);
        released.enter(1);
        released.createRoom(1, false, "");
        released.follow(1);

        assertEquals(List.of("1 refused ALREADY_SEATED", "1 refused TEMPLATE_UNKNOWN"), released.toPlayers.take());
    }

    @ParameterizedTest
    @CsvSource({ "hero, TRANSFERRED 'hero'", "'', JOINED 'mine'" })
    void shouldTransferASinglePlayerToItsRoom(final String state, final String arrival)
    {
        it.enter(1);
        it.createRoom(1, false, "mine");
        it.start(2);
        it.reply(1, state);
        it.accept(2, 1);

        assertEquals(List.of("start 2", "hand over [1] to 2", "offer 1 in 2 " + arrival + " of 1"), it.toGame.take());
        assertEquals(List.of("1 closed TRANSFERRED", "1 seated in 2"), it.toPlayers.take());
        it.expectSettled("1 in 2");
    }

    @Test
    void shouldGiveEachMemberWithoutASeatItsOwnJoinDataUntilItLeavesTheParty()
    {
        it.party(1, 1, 2, 3);
        setJoinData(2, "elf");
        setJoinData(4, "orc");
        it.log.addRestoredReplica();
        it.createRoom(1, true, "knight");

        assertEquals(List.of("start 1", "offer 1 in 1 JOINED 'knight'", "offer 2 in 1 JOINED 'elf'",
            "offer 3 in 1 JOINED 'knight'"), it.toGame.take());
        assertEquals(List.of("4 refused NOT_IN_PARTY"), it.toPlayers.take());
        it.request(2, new ChangePartyEncoder().wrapAndApplyHeader(it.buffer, 0, it.header).userId(0)
            .action(PartyAction.LEAVE).limit());
        assertEquals(List.of(), it.rows("join-data"));
    }

    @Test
    void shouldBringBackThoseOfOneLayerIfAnotherLayerKeepsAMember()
    {
        assertEquals(List.of(1L, 1L, 1L, 1L, 2L), it.enter(1, 2, 3, 4, 5));
        it.party(1, 1, 5, 6);
        it.createRoom(1, true, "");
        it.start(3);
        assertEquals(List.of("start 3", "hand over [1] to 3", "hand over [5] to 3"), it.toGame.take());

        it.handOver(1);
        it.reply(5, null);
        it.accept(1, 1);

        assertEquals(List.of("1 closed TRANSFERRED", "1 refused TRANSFER_DECLINED",
            "5 failed TRANSFER_DECLINED cause 5", "6 failed TRANSFER_DECLINED cause 5", "1 seated in 1 area"),
            it.toPlayers.take());
        it.expectSettled("1 in 1, 2 in 1, 3 in 1, 4 in 1, 5 in 2");
    }

    @Test
    void shouldLetAPartyEnterAnAreaTogether()
    {
        it.enter(1, 2, 3);
        it.party(1, 4, 5, 3);
        it.request(4, new TravelWithPartyEncoder().wrapAndApplyHeader(it.buffer, 0, it.header)
            .area(Keyword.of("town")).instanceId(0).putJoinData(new byte[0], 0, 0).limit());
        it.start(2);
        it.handOver(3);
        it.accept(2, 3, 4, 5);

        it.expectSettled("1 in 1, 2 in 1, 3 in 2, 4 in 2, 5 in 2");
    }

    @Test
    void shouldTakeAMatchFromAnAreaAndFromNowhere()
    {
        it.enter(1);
        it.place(1, 2);
        it.log.addRestoredReplica();
        it.start(2);
        it.handOver(1);
        it.accept(2, 1, 2);

        assertEquals(List.of("start 2", "hand over [1] to 2", "offer 1 in 2 TRANSFERRED 's1' of 2 matched",
            "offer 2 in 2 JOINED 't' of 2 matched"), it.toGame.take());
        it.expectSettled("1 in 2, 2 in 2");
    }

    @Test
    void shouldEndNoTicketIfTheGameIsLateWithAHandOver()
    {
        it.enter(1, 2);
        it.place(1, 2);
        it.start(2);
        it.forget();

        it.advance(Journeys.LEAVING_MAX_MS);

        assertEquals(List.of("1 failed INSTANCE_UNAVAILABLE cause 1", "2 failed INSTANCE_UNAVAILABLE cause 1"),
            it.toPlayers.take());
    }

    @ParameterizedTest
    @CsvSource({ "1, '1 in 2, 2 in 2'", "0, '1 in 1, 2 in 1'" })
    void shouldTakeAPartyOutOfARoomOnlyWithTheEdition(final int edition, final String seats)
    {
        it.edition = edition;
        it.party(1, 1, 2);
        it.createRoom(1, true, "");
        it.start(1);
        it.accept(1, 1, 2);
        it.forget();

        it.request(1, new TravelWithPartyEncoder().wrapAndApplyHeader(it.buffer, 0, it.header)
            .area(Keyword.of("town")).instanceId(0).putJoinData(new byte[0], 0, 0).limit());

        assertEquals(edition == 0 ? List.of("1 refused ALREADY_SEATED") : List.of(), it.toPlayers.take());
        if (edition != 0)
        {
            it.start(2);
            it.handOver(1, 2);
            it.accept(2, 1, 2);
        }
        it.expectSettled(seats);
    }

    @ParameterizedTest
    @CsvSource({ "1, false, ''", "1, true, '1 in 1, 3 in 1'", "0, false, '1 in 1, 3 in 1'" })
    void shouldCallAMatchOfTheEditionOffAtALogoutOnlyUntilTheGameHasTheOffers(
        final int edition, final boolean isOffered, final String seats)
    {
        final byte[] games = listOf(new DescribeGameEncoder().wrapAndApplyHeader(it.buffer, 0, it.header).types(0)
            .gameType("arena").startTimeoutMs(0).seatsMin((short)1).seatsMax((short)4).edition((short)edition).limit());
        // The master takes the description only of a version that it knows.
        load("jar", games, BooleanType.TRUE);
        load("jar", games, BooleanType.TRUE);
        it.place(1, 2, 3);
        if (isOffered)
        {
            it.start(1);
        }
        it.send(it.session, (batch) -> batch.leave(2, 12));
        it.start(1);
        it.advance(100);
        it.accept(1, isOffered ? new int[]{ 1, 2, 3 } : new int[]{ 1, 3 });
        it.advance(100);

        assertEquals(seats, IntStream.of(1, 2, 3).filter((id) -> it.instanceOf(id) != 0)
            .mapToObj((id) -> id + " in " + it.instanceOf(id)).collect(Collectors.joining(", ")));
        it.placeAgain(1, 3);
        assertEquals(List.of("NONE", seats.isEmpty() ? "NONE" : "TICKET_STALE"), it.toMatch.take());
    }

    @ParameterizedTest
    @ValueSource(strings = { "TRANSFER_DECLINED", "USER_DETACHED", "SEAT_DECLINED" })
    void shouldEndOnlyTheTicketThatSpoilsAMatch(final String code)
    {
        it.enter(1, 2);
        it.place(1, 2, 3);
        it.start(2);
        it.handOver(1);
        switch (code)
        {
            case "TRANSFER_DECLINED" -> it.reply(2, null);
            case "USER_DETACHED" ->
            {
                it.silent(2);
                it.advance(Journeys.LEAVING_MAX_MS);
            }
            default ->
            {
                it.handOver(2);
                it.game((batch) -> batch.declined(2, 2, RefusalCode.NONE));
            }
        }
        it.accept(1, 1, 2);
        it.placeAgain(2);
        it.placeAgain(1, 3);

        assertEquals(List.of("2 ticket " + code),
            it.toPlayers.take().stream().filter((line) -> line.contains("ticket")).toList());
        assertEquals(List.of("NONE", "TICKET_STALE", "NONE"), it.toMatch.take());
    }

    @ParameterizedTest
    @CsvSource({ "8, 1, STORE_AWAY", "8, 2, STORE_AWAY", "7, 1, TICKET_CANCELLED" })
    void shouldTellAWholePartyWhyAGameHasDeclinedOneMember(final int level, final int declined, final String ofSecond)
    {
        it.log.raiseFeatureLevel(level);
        it.enter(1, 2);
        it.party(1, 1, 2);
        final SubmitPartyTicketEncoder ticket =
            new SubmitPartyTicketEncoder().wrapAndApplyHeader(it.buffer, 0, it.header);
        ticket.queuesCount(1).next().queue(TravelFixture.QUEUE);
        it.request(1, ticket.limit());
        it.place(1, 2);
        it.start(2);
        it.handOver(1);
        it.handOver(2);
        it.forget();

        it.game((batch) -> batch.declined(2, declined, RefusalCode.STORE_AWAY));

        assertEquals(List.of("1 ticket STORE_AWAY", "2 ticket " + ofSecond),
            it.toPlayers.take().stream().filter((line) -> line.contains("ticket")).sorted().toList());
    }

    @Test
    void shouldKeepTheTicketsOfAPartyWhoseMemberEntersAnArea()
    {
        it.party(1, 1, 2);
        it.enter(1);
        final SubmitPartyTicketEncoder ticket =
            new SubmitPartyTicketEncoder().wrapAndApplyHeader(it.buffer, 0, it.header);
        ticket.queuesCount(1).next().queue(TravelFixture.QUEUE);
        it.request(1, ticket.limit());
        it.enter(2);
        it.place(1, 2);
        it.leave(2);
        it.forget();

        it.request(2, new ChangePartyEncoder().wrapAndApplyHeader(it.buffer, 0, it.header).userId(0)
            .action(PartyAction.CANCEL_TICKET).limit());

        assertEquals(List.of("1 ticket TICKET_CANCELLED", "2 ticket TICKET_CANCELLED"), it.toPlayers.take());
        it.expectSettled("1 in 1");
        assertEquals(List.of(), it.rows("rosters"));
    }

    @Test
    void shouldLetAMatchedGameSendItsPlayersHomeOnceItHasItsResult()
    {
        playMatch(1, 2);
        it.sendHome(1);
        assertEquals(List.of("hand over 1 INSTANCE_MATCHED"), it.toGame.take());

        reportResult();
        it.sendHome(1);
        it.handOver(1);
        it.game((batch) -> batch.declined(2, 1, RefusalCode.NONE));
        it.accept(1, 1);
        it.send(it.session, (batch) -> batch.detach(2, 12));
        it.sendHome(2);
        final long waitingId = it.toGame.transferId;
        it.sendHome(1);
        it.handOver(1);
        it.start(2);
        it.accept(2, 1);
        it.advance(2 * Journeys.LEAVING_MAX_MS);
        it.toGame.transferId = waitingId;
        it.handOver(2);
        it.accept(2, 2);

        assertTrue(it.toPlayers.take().stream().noneMatch((line) -> line.contains("ticket")));
        it.expectSettled("1 in 2, 2 in 2");
    }

    @Test
    void shouldKeepRoomForAPartyThatComesHomeOneByOne()
    {
        it.party(1, 1, 2, 3);
        playMatch(1, 2, 3);
        reportResult();
        goHome(1);
        it.log.addRestoredReplica();

        assertEquals(List.of(2L, 3L), it.enter(4, 5));
        goHome(2);
        assertEquals(List.of(3L), it.enter(6));
        it.advance(ExpectedMembers.EXPECTED_MS);
        assertEquals(List.of(2L), it.enter(7));
    }

    @Test
    void shouldLetAMemberJoinItsPartyInALayerOfAnEarlierDefinition()
    {
        it.party(1, 1, 2);
        it.enter(1);
        it.defineTown(3);

        assertEquals(List.of(2L, 1L), it.enter(3, 2));
        it.travel(2, "town", 0);
        assertEquals(List.of("2 refused ALREADY_THERE"), it.toPlayers.take());
        goHome(2);
        goHome(1);
        it.expectSettled("1 in 2, 2 in 2, 3 in 2");
        assertTrue(it.toGame.take().contains("end 1"));
    }

    @Test
    void shouldLetAMemberJoinItsPartyInALayerOfAnEarlierVersionIfItsClientFits()
    {
        it.party(1, 1, 2, 4);
        deploy("a", "", 1);
        it.enter(1);
        deploy("b", "a", 2);
        announce(2, 1);
        announce(4, 2);

        assertEquals(List.of(2L, 1L, 2L), it.enter(3, 2, 4));
        it.travel(5, "", 1);
        assertEquals(List.of("5 refused INSTANCE_LOCKED"), it.toPlayers.take());
    }

    @Test
    void shouldKeepAPartyTogetherThatComesHomeDuringARelease()
    {
        it.party(1, 1, 2);
        deploy("a", "", 1);
        playMatch(1, 2);
        reportResult();
        it.sendHome(1);
        deploy("b", "a", 1);
        it.forget();

        it.sendHome(2);

        assertEquals(List.of("hand over 2 to 2"), it.toGame.take());
    }

    @ParameterizedTest
    @CsvSource({ "6, 1024", "7, 4096" })
    void shouldKeepTheReleasedLimitOfTransfersBelowLevel7(final int level, final int recordsMax)
    {
        final Engine engine = new TravelFixture(level).log.addRestoredReplica();

        assertEquals(recordsMax, tableOf(engine, TransferRecordDecoder.TEMPLATE_ID).slab().recordsMax());
        assertEquals(4_096, tableOf(it.log.engine(), TransferRecordDecoder.TEMPLATE_ID).slab().recordsMax());
    }

    @Test
    void shouldRefuseOrEndAJourneyAtAFullTable()
    {
        it.enter(1, 2, 3);
        it.sendToNew("arena", 1, 2);
        tableOf(it.log.engine(), TransferRecordDecoder.TEMPLATE_ID).slab().limit(1);
        it.start(2);
        tableOf(it.log.engine(), TravellerRecordDecoder.TEMPLATE_ID).slab().limit(1);
        it.createRoom(3, false, "");
        it.createRoom(1, false, "");
        it.place(2, 4);

        assertEquals(List.of("1 failed TRANSFERS_FULL cause 0", "2 failed TRANSFERS_FULL cause 0",
            "1 refused TRANSFERS_FULL"), it.toPlayers.take());
        assertEquals(List.of("INSTANCES_FULL"), it.toMatch.take());
        it.advance(TravelFixture.SETTINGS.startTimeoutMs());
        it.expectSettled("1 in 1, 2 in 1, 3 in 1");
    }

    private static Table tableOf(final Engine engine, final int templateId)
    {
        return engine.tables().get(engine.tables().indexOf(templateId));
    }

    @Test
    void shouldCreateOnceForAServiceAndReportTheOutcome()
    {
        final int caller = enterAccount();
        it.enter(1);
        it.party(1, caller, 1);
        create(5);
        create(5);
        it.log.addRestoredReplica();
        it.start(2);
        it.handOver(1);
        it.accept(2, caller, 1);
        create(5);
        create(6);
        create(6);

        assertEquals(List.of("created 2 NONE", "created 2 NONE", "created 2 NONE done",
            "created 0 ALREADY_SEATED done", "created 0 ALREADY_SEATED done"), it.toWorld.take());
        assertEquals(List.of("1 closed TRANSFERRED", "9 seated in 2", "1 seated in 2",
            "9 failed ALREADY_SEATED cause 0"), it.toPlayers.take());
    }

    @Test
    void shouldTellAServiceAndItsCallerThatTheInstanceHasNotStarted()
    {
        create(4);
        enterAccount();
        create(5);
        it.game((batch) -> batch.notStarted(1, RefusalCode.INSTANCE_NOT_STARTED));
        create(5);

        assertEquals(List.of("created 0 USER_UNKNOWN done", "created 1 NONE", "created 0 INSTANCE_NOT_STARTED done"),
            it.toWorld.take());
        assertEquals(List.of("9 failed INSTANCE_NOT_STARTED cause 0"), it.toPlayers.take());
    }

    @Test
    void shouldTellTheWholePartyThatTheInstanceOfAServiceIsRefused()
    {
        final int caller = enterAccount();
        it.enter(1, 2);
        it.party(1, caller, 1, 2);
        create(5);

        assertEquals(List.of("created 0 PARTY_TOO_LARGE done"), it.toWorld.take());
        assertEquals(List.of("9 failed PARTY_TOO_LARGE cause 0", "1 failed PARTY_TOO_LARGE cause 0",
            "2 failed PARTY_TOO_LARGE cause 0"), it.toPlayers.take());
    }

    private int enterAccount()
    {
        it.send(it.session, (batch) -> batch.enterAccount(30, ACCOUNT, 0, "ann"));
        return TravelFixture.USERS + 1;
    }

    private void create(final long key)
    {
        it.command(it.world, (into, at) ->
        {
            final CreateForCallerEncoder command = new CreateForCallerEncoder().wrapAndApplyHeader(into, at, it.header)
                .key(key).accountId(ACCOUNT).gameType("arena").seatsMax((short)2).isForParty(BooleanType.TRUE);
            command.attributesCount(0);
            return command.putParameters(new byte[0], 0, 0).encodedLength();
        });
    }

    private void setJoinData(final int userId, final String text)
    {
        it.request(userId, new SetPartyJoinDataEncoder().wrapAndApplyHeader(it.buffer, 0, it.header)
            .putJoinData(text.getBytes(StandardCharsets.US_ASCII), 0, text.length()).limit());
    }

    /** The match is instance 1. */
    private void playMatch(final int... userIds)
    {
        it.place(userIds);
        it.start(1);
        it.accept(1, userIds);
        it.forget();
    }

    private void reportResult()
    {
        it.command(it.game, (into, at) ->
        {
            final ReportResultEncoder result = new ReportResultEncoder().wrapAndApplyHeader(into, at, it.header);
            result.instanceId(1).seatsCount(0);
            result.playersCount(0);
            result.releasedCount(0);
            return result.encodedLength();
        });
    }

    private void goHome(final int userId)
    {
        it.sendHome(userId);
        it.handOver(userId);
        it.start(it.instanceOf(userId));
        it.accept(it.instanceOf(userId), userId);
    }

    /** Makes a version with the game duel current, and with a town of that game. */
    private void deploy(final String name, final String replaced, final long types)
    {
        changeVersion(name, replaced, VersionAction.STAGE, listOf(it.encodeTown("duel", 4)));
        final byte[] games = listOf(new DescribeGameEncoder().wrapAndApplyHeader(it.buffer, 0, it.header).types(types)
            .gameType("duel").startTimeoutMs(0).seatsMin((short)1).seatsMax((short)4).limit());
        load(name, games, BooleanType.FALSE);
        changeVersion(name, replaced, VersionAction.SWITCH, new byte[0]);
    }

    private void load(final String name, final byte[] games, final BooleanType isOwn)
    {
        it.command(it.game, (into, at) -> new DescribeVersionEncoder().wrapAndApplyHeader(into, at, it.header)
            .version(Keyword.of(name)).isLast(BooleanType.TRUE).putPart(games, 0, games.length).encodedLength());
        it.command(it.game, (into, at) -> new VersionLoadedEncoder().wrapAndApplyHeader(into, at, it.header)
            .version(Keyword.of(name)).isOwn(isOwn).takesAllGames(BooleanType.TRUE).failure("").encodedLength());
    }

    private byte[] listOf(final int length)
    {
        return MessageLists.join(List.of(Arrays.copyOf(it.buffer.byteArray(), length)));
    }

    private void changeVersion(final String name, final String replaced, final VersionAction action, final byte[] part)
    {
        it.log.apply(it.buffer, new ChangeVersionEncoder().wrapAndApplyHeader(it.buffer, 0, it.header)
            .version(Keyword.of(name)).replaced(replaced.isEmpty() ? 0 : Keyword.of(replaced)).partOffset(0)
            .crashesMax(2).action(action).share((short)100).putPart(part, 0, part.length).limit());
        assertEquals(RefusalCode.NONE, it.log.engine().deployments().code());
    }

    private void announce(final int userId, final long types)
    {
        it.request(userId,
            new AnnounceTypesEncoder().wrapAndApplyHeader(it.buffer, 0, it.header).types(types).gameType("duel")
                .limit());
    }
}
