package io.muster.failover.simulation.travel;

import io.muster.codecs.ClusterSetting;
import io.muster.codecs.RefusalCode;
import io.muster.failover.simulation.area.AreaFeature;
import io.muster.failover.simulation.game.GameAction;
import io.muster.failover.simulation.log.SimulatedMember;
import io.muster.failover.simulation.match.MatchFeature;
import io.muster.failover.simulation.node.SimulatedGameNode;
import io.muster.failover.simulation.node.SimulatedNode;
import io.muster.failover.simulation.party.PartyFeature;
import io.muster.failover.simulation.player.SimulatedPlayer;
import io.muster.failover.simulation.scan.TableScan;
import io.muster.failover.simulation.store.StoreFeature;
import io.muster.failover.simulation.version.VersionFeature;
import io.muster.failover.simulation.world.SimulatedFeature;
import io.muster.failover.simulation.world.SimulatedWorld;
import io.muster.game.Arrival;
import io.muster.game.Player;
import io.muster.master.engine.settings.EngineSettings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A party of three on its way from a town into a dungeon, under the invariants of the simulation. */
@Tag("simulation")
class TravelScenarioIT
{
    private static final int WAIT_MS = 15_000;
    /** The phase of a traveller whose game is asked to hand it over. */
    private static final int LEAVING = 2;

    private final PartyFeature parties = new PartyFeature();
    private TravelFeature travel = new TravelFeature(false);
    private SimulatedWorld world;
    private List<SimulatedPlayer> party;
    private long townId;

    /** Every scenario ends without a waiting transfer, a reserved seat or an empty dungeon. */
    @AfterEach
    void settle()
    {
        travel.settle();
        world.awaitConvergence();
    }

    @Test
    void shouldTakeAPartyIntoItsOwnDungeonAndHome()
    {
        meetInTown();
        final SimulatedPlayer stranger = enterTown();

        travel.rules.sendParty(userId(0));

        awaitTogetherIn(TravelGame.DUNGEON);
        assertEquals(townId, stranger.instanceId());
        awaitTogetherIn(TravelGame.TOWN);
        assertEquals(Set.of(), travel.rules.refusals);
    }

    @Test
    void shouldReturnAllWhenTheDungeonDeclinesOne()
    {
        meetInTown();
        travel.rules.declinedUserId = userId(2);

        travel.rules.send(userIds(), false);

        expectRefusal(party, RefusalCode.SEAT_DECLINED);
        assertEquals(3, travel.membersReturned());
    }

    @ParameterizedTest
    @ValueSource(ints = { 0, 2 })
    void shouldReturnAllWhenTheDungeonThrowsAtAJoin(final int member)
    {
        meetInTown();
        travel.rules.fatalUserId = userId(member);

        travel.rules.send(userIds(), false);

        await(() -> party.stream().allMatch(this::isRefused), "the town gets no refusal");
        awaitTogetherIn(TravelGame.TOWN);
        party.forEach((it) -> assertEquals(List.of(RefusalCode.GAME_FAILED), facetOf(it).failures));
        assertEquals(3, travel.membersReturned());
    }

    @Test
    void shouldLetALeaderTakeItsPartyOutOfADungeon()
    {
        meetInTown();
        sendAndRun(0);
        awaitTogetherIn(TravelGame.DUNGEON);

        parties.facetOf(party.get(0)).party().rooms().enter(TravelFeature.AREAS.get(0), new byte[0]);

        awaitTogetherIn(TravelGame.TOWN);
        assertEquals(List.of(), facetOf(party.get(0)).failures);
    }

    @Test
    void shouldLetNobodyLeaveWhenTheTownKeepsOne()
    {
        meetInTown();
        travel.rules.keptUserId = userId(1);

        travel.rules.send(userIds(), false);

        expectRefusal(party, RefusalCode.TRANSFER_DECLINED);
        assertEquals(0, travel.membersReturned());
    }

    @Test
    void shouldLetNobodyLeaveWhenTheDungeonFailsToLoad()
    {
        meetInTown();

        travel.rules.send(userIds(), true);

        expectRefusal(party, RefusalCode.INSTANCE_NOT_STARTED);
        assertEquals(0, travel.membersReturned());
    }

    @Test
    void shouldRefuseWhenThereIsNoRoomForADungeon()
    {
        meetInTown((limits) -> limits.with(ClusterSetting.INSTANCES_MAX, 1));

        travel.rules.sendParty(userId(0));

        expectRefusal(party.subList(0, 1), RefusalCode.INSTANCES_FULL);
    }

    @Test
    void shouldRefuseAGroupWithAMemberThatIsAway()
    {
        meetInTown();
        party.get(2).quit();
        party.get(2).disconnect();
        world.run(100);

        travel.rules.send(userIds(), false);

        expectRefusal(party.subList(0, 2), RefusalCode.USER_DETACHED);
    }

    @ParameterizedTest
    @ValueSource(ints = { 0, 12, 24, 48 })
    void shouldKeepTheOthersTogetherWhenAMemberLogsOut(final int afterMs)
    {
        meetInTown();
        sendAndRun(afterMs);

        party.get(2).quit();
        party.get(2).logOut();

        party = party.subList(0, 2);
        expectArrivalOrRefusal();
    }

    @ParameterizedTest
    @ValueSource(ints = { 0, 2, 4, 6, 8, 12 })
    void shouldSendNobodyBackAtALogoutAfterTheJoins(final int afterMs)
    {
        meetInTown();
        sendAndRun(0);
        runUntil(() -> phaseOf(2) == LEAVING);
        world.run(afterMs);

        party.get(2).quit();
        party.get(2).logOut();

        party = party.subList(0, 2);
        expectArrivalOrRefusal();
        assertEquals(travel.rules.joined.isEmpty(), areTogetherIn(TravelGame.TOWN));
    }

    @ParameterizedTest
    @MethodSource("kills")
    void shouldKeepThePartyTogetherWhenAProcessIsKilled(final String process, final int afterMs)
    {
        meetInTown();
        sendAndRun(afterMs);

        if (process.equals("leader"))
        {
            final SimulatedMember leader = world.cluster().leader();
            leader.kill();
            world.cluster().restartLater(leader);
        }
        else
        {
            restartGameNode(process.equals("town"));
        }

        expectArrivalOrRefusal();
    }

    private static Stream<Arguments> kills()
    {
        return Stream.of("town", "dungeon", "leader").flatMap((process) ->
            IntStream.iterate(0, (ms) -> ms <= 64, (ms) -> ms + 2).mapToObj((ms) -> Arguments.of(process, ms)));
    }

    /** The member's seat waits for an acknowledgement, so its hand-over reaches the master after the takeover. */
    @Test
    void shouldGiveTheCodeForAMemberThatIsHandedOverAfterAFailureAndATakeover()
    {
        meetInTown();
        sendAndRun(0);
        party.get(1).play(GameAction.NOTHING);
        runUntil(() -> phaseOf(1) == LEAVING);
        party.get(1).quit();
        party.get(1).disconnect();
        world.run(200);

        restartGameNode(true);
        world.run(2_500);
        party.get(1).endQuit();

        expectArrivalOrRefusal();
        assertEquals(3, travel.membersReturned());
    }

    /** The standby has the request, but neither the question for the members nor the code. */
    @Test
    void shouldGiveTheCodeForAllWhenAJourneyFailsWhileItsTownIsDown()
    {
        meetInTown();
        sendAndRun(0);
        runUntil(() -> phaseOf(1) == LEAVING);

        restartGameNode(true);
        party.get(2).disconnect();

        expectArrivalOrRefusal();
    }

    @Test
    void shouldBringAPartyHomeWhileItsTownIsTakenOver()
    {
        meetInTown();
        enterTown();
        travel.rules.sendParty(userId(0));
        awaitTogetherIn(TravelGame.DUNGEON);
        runUntil(() -> world.checker().model().user(userId(0)).instanceId() == townId);

        restartGameNode(true);

        awaitTogetherIn(TravelGame.TOWN);
    }

    /** The mailbox keeps only the latest of the seats that were lost. */
    @Test
    void shouldTellAnAbsentPlayerOfBothSeatsWhenItsTownDeclinesIt()
    {
        meetInTown();
        travel.rules.sendParty(userId(0));
        awaitTogetherIn(TravelGame.DUNGEON);
        final SimulatedPlayer absent = party.get(2);
        travel.rules.barredUserId = absent.userId();
        absent.quit();
        absent.disconnect();
        await(() -> world.checker().model().user(absent.userId()).instanceId() == 0, "the player keeps a seat");

        absent.endQuit();

        await(absent::isFree, "the player believes that it has a seat");
    }

    @Test
    void shouldSeatAPartyInItsRoomFromATownAndFromNowhereWithOwnJoinData()
    {
        meetInTown();
        final SimulatedPlayer unseated = party.get(2);
        unseated.leave();
        parties.facetOf(unseated).party().rooms().setJoinData(facetOf(unseated).ownData());
        world.run(500);

        facetOf(party.get(0)).createRoom();

        awaitTogetherIn(TravelGame.DUNGEON);
        assertEquals(List.of(Arrival.TRANSFERRED, Arrival.TRANSFERRED, Arrival.JOINED),
            userIds().stream().map((userId) -> joinOf(userId).arrival()).toList());
        assertEquals(new Luggage(userId(2), 0, 0), joinOf(userId(2)).joinData(Luggage.class));
    }

    @Test
    void shouldMatchPlayersThatPlayOnInATownAndSendThemHome()
    {
        final MatchFeature match = MatchFeature.of(TravelFeature.DUNGEON);
        begin(UnaryOperator.identity(), match);
        match.createQueues();
        party = List.of(enterTown(), enterTown());
        townId = party.get(0).instanceId();

        match.submit(party.get(0), "duel");
        world.run(1_000);
        assertEquals(townId, party.get(0).instanceId());
        match.submit(party.get(1), "duel");

        awaitTogetherIn(TravelGame.DUNGEON);
        awaitTogetherIn(TravelGame.TOWN);
    }

    @Test
    void shouldRefundADungeonOfAServiceOnlyIfItFails()
    {
        travel = new TravelFeature(true);
        final StoreFeature store = new StoreFeature();
        final PortalFeature portal = new PortalFeature(store, travel);
        meetInTown(UnaryOperator.identity(), store, portal);

        portal.order(party.get(0), true, true);
        await(() -> portal.refundsOf(party.get(0)) == 1, "the broken dungeon is not refunded");
        travel.rules.fatalUserId = userId(1);
        portal.order(party.get(0), true, false);
        await(() -> portal.refundsOf(party.get(0)) == 2, "the dungeon that throws is not refunded");
        awaitTogetherIn(TravelGame.TOWN);
        travel.rules.fatalUserId = 0;
        portal.order(party.get(0), true, false);

        awaitTogetherIn(TravelGame.DUNGEON);
        portal.settle();
        assertEquals(2, portal.refundsOf(party.get(0)));
    }

    @Test
    void shouldLetAPartyMeetInOneLayerAfterADeployment()
    {
        final VersionFeature versions = travel.versions();
        begin(UnaryOperator.identity(), versions);
        versions.deploy();
        formParty();
        party.get(2).leave();
        await(party.get(2)::isFree, "the member cannot leave");
        versions.deploy();

        AreaFeature.travel(party.get(2), TravelFeature.AREAS.get(0), 0);

        awaitTogetherIn(TravelGame.TOWN);
        assertNotEquals(townId, enterTown().instanceId());
    }

    private void meetInTown()
    {
        meetInTown(UnaryOperator.identity());
    }

    private void meetInTown(final UnaryOperator<EngineSettings> limits, final SimulatedFeature... others)
    {
        begin(limits, others);
        formParty();
    }

    private void formParty()
    {
        party = List.of(enterTown(), enterTown(), enterTown());
        townId = party.get(0).instanceId();
        parties.form(party.toArray(SimulatedPlayer[]::new));
        // The town gets its standby.
        world.run(1_000);
    }

    private void begin(final UnaryOperator<EngineSettings> limits, final SimulatedFeature... others)
    {
        world = SimulatedWorld.scripted(
            1, limits, Stream.concat(Stream.of(travel, parties), Stream.of(others)).toArray(SimulatedFeature[]::new));
        travel.defineAreas();
        world.run(500);
    }

    private SimulatedPlayer enterTown()
    {
        final SimulatedPlayer player = world.players().add();
        await(player::isFree, "a player cannot log in");
        AreaFeature.travel(player, TravelFeature.AREAS.get(0), 0);
        await(() -> player.answeredInputs() == 1, "a player cannot enter the town");
        return player;
    }

    /** Runs for some time after the tick in which the town asks for the transfer. */
    private void sendAndRun(final int ms)
    {
        travel.rules.dungeonTicks = 1_000;
        travel.rules.send(userIds(), false);
        runUntil(() -> travel.rules.orders.get(0).tick != 0);
        world.run(ms);
    }

    /** Stops at the very step after which a condition holds. */
    private void runUntil(final BooleanSupplier condition)
    {
        final long endMs = world.nowMs() + WAIT_MS;
        while (!condition.getAsBoolean())
        {
            assertTrue(world.nowMs() < endMs, "the moment does not come");
            world.schedule().runNext();
        }
    }

    private long phaseOf(final int member)
    {
        return new TableScan(world.checker().model().engine(), "travellers").get(userId(member), "phase");
    }

    /** Kills the node of the town, or the other game node, and starts it again after the takeover. */
    private void restartGameNode(final boolean ofTown)
    {
        final int townNodeId = world.checker().model().instance(townId).nodeId();
        final SimulatedNode node = world.nodes().stream().filter(SimulatedGameNode.class::isInstance)
            .filter((it) -> it.nodeId() == townNodeId == ofTown).findFirst().orElseThrow();
        node.kill();
        world.schedule().schedule(3_000 * SimulatedWorld.MS, () -> node.start(0));
    }

    /** The game and the players get the code, all are in their town, and no dungeon has had a player. */
    private void expectRefusal(final List<SimulatedPlayer> told, final RefusalCode code)
    {
        await(() -> told.stream().allMatch(this::isRefused), "the town gets no refusal");
        world.run(500);

        assertEquals(Set.of(code.name()),
            travel.rules.refusals.stream().map(TravelRules.Refusal::code).collect(Collectors.toSet()));
        for (final SimulatedPlayer member : told)
        {
            assertEquals(List.of(code), facetOf(member).failures);
        }
        party.forEach((member) -> assertEquals(townId, member.instanceId()));
        assertEquals(List.of(), travel.rules.joined);
    }

    private void expectArrivalOrRefusal()
    {
        await(() -> areTogetherIn(TravelGame.DUNGEON) ||
            areTogetherIn(TravelGame.TOWN) && party.stream().allMatch(this::isRefused),
            "the party has neither arrived nor got a refusal in its town");
    }

    private boolean isRefused(final SimulatedPlayer member)
    {
        return travel.rules.refusals.stream().anyMatch((it) -> it.userId() == member.userId());
    }

    private void awaitTogetherIn(final String game)
    {
        await(() -> areTogetherIn(game), "the party is not together in a " + game);
    }

    private boolean areTogetherIn(final String game)
    {
        final long instanceId = party.get(0).instanceId();
        return instanceId != 0 &&
            party.stream().allMatch((it) -> it.instanceId() == instanceId && it.gameType().equals(game));
    }

    private void await(final BooleanSupplier condition, final String otherwise)
    {
        world.await("Scenario", WAIT_MS, condition, otherwise);
    }

    private Player joinOf(final long userId)
    {
        return travel.rules.joined.stream().filter((it) -> it.userId() == userId).findFirst().orElseThrow();
    }

    private static TravellerFacet facetOf(final SimulatedPlayer player)
    {
        return player.facet(TravellerFacet.class).orElseThrow();
    }

    private long userId(final int member)
    {
        return party.get(member).userId();
    }

    private List<Long> userIds()
    {
        return party.stream().map(SimulatedPlayer::userId).toList();
    }
}
