package io.muster.master.engine.region;

import io.muster.codecs.BooleanType;
import io.muster.codecs.DefineAreaEncoder;
import io.muster.codecs.DescribeGameEncoder;
import io.muster.codecs.DescribeVersionEncoder;
import io.muster.codecs.FindRoomsEncoder;
import io.muster.codecs.InstanceStartedEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.LayerPolicy;
import io.muster.codecs.ListedRoomDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.PlaceMatchEncoder;
import io.muster.codecs.PutQueueEncoder;
import io.muster.codecs.RoomsFoundDecoder;
import io.muster.codecs.ServerSupply;
import io.muster.codecs.TravelEncoder;
import io.muster.codecs.VersionLoadedEncoder;
import io.muster.master.engine.BatchBuilder;
import io.muster.master.engine.TestNode;
import io.muster.master.outbound.PendingQuery;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import static io.muster.master.engine.region.RegionFixture.ASIA;
import static io.muster.master.engine.region.RegionFixture.EU;
import static io.muster.master.engine.region.RegionFixture.US;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class PlacementByRegionTest
{
    private final RegionFixture fixture = new RegionFixture();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);

    @Test
    void shouldStartRoomsInTheRegionOfTheirPlayerAndThenInTheNextRegions()
    {
        IntStream.range(0, 5).forEach((i) -> fixture.create(US, false));

        assertEquals(List.of(12, 12, 13, 13, 11), fixture.nodesOfInstances());
    }

    @Test
    void shouldPreferAReadyEngineServerAndSkipANodeWithoutServers()
    {
        fixture.node(13).send((it) -> it.reportSupply("arena", ServerSupply.NONE, 0));
        fixture.node(11).send((it) -> it.reportSupply("arena", ServerSupply.STARTING, 9));
        fixture.create(ASIA, false);
        // The start of a server is no reason to leave the player's region.
        fixture.create(EU, false);
        fixture.node(13).send((it) -> it.reportSupply("arena", ServerSupply.READY, 9));
        fixture.create(ASIA, false);

        assertEquals(List.of(12, 11, 13), fixture.nodesOfInstances());
    }

    @Test
    void shouldPlaceABurstOnlyWhereItsEngineServersGetPorts()
    {
        fixture.addGameNode(21, EU);
        fixture.node(11).send((it) -> it.changeCapacity(9).reportSupply("arena", ServerSupply.READY, 1));
        fixture.node(21).send((it) -> it.changeCapacity(9).reportSupply("arena", ServerSupply.STARTING, 4));

        IntStream.range(0, 6).forEach((i) -> fixture.create(EU, false));

        // Only the node knows if the last room gets a port.
        assertEquals(List.of(11, 21, 21, 21, 21, 11), fixture.nodesOfInstances());
    }

    @Test
    void shouldUseAnyRegionIfNoNeighbourIsKnown()
    {
        IntStream.range(0, 3).forEach((i) -> fixture.create(ASIA, false));

        assertEquals(List.of(13, 13, 11), fixture.nodesOfInstances());
    }

    @Test
    void shouldJoinOnlyRoomsOfTheOwnRegionWhileThatHasRoom()
    {
        List.of(EU, US, US, EU).forEach((region) -> fixture.create(region, true));

        assertEquals(List.of("1 node=11", "2 node=12"), fixture.rows("instances", "id", "node"));
        assertEquals(List.of("1 instance=1", "2 instance=2", "3 instance=2", "4 instance=1"),
            fixture.rows("users", "id", "instance"));
    }

    @Test
    void shouldJoinAFarRoomOnlyWhileTheOwnRegionIsFull()
    {
        fixture.node(12).send((it) -> it.changeCapacity(0));
        fixture.create(US, true);
        fixture.create(US, true);
        assertEquals(List.of(13), fixture.nodesOfInstances());

        fixture.node(12).send((it) -> it.changeCapacity(2));
        fixture.create(US, true);
        assertEquals(List.of(13, 12), fixture.nodesOfInstances());
    }

    @Test
    void shouldTakeTheOrderOfTheRegionsFromANodeThatIsUp()
    {
        fixture.node(US).send(BatchBuilder::deregister);
        fixture.node(12).send((it) -> it.changeCapacity(0));
        fixture.addSessionNode(32);
        fixture.setRegion(32, US, false, 11, 13);
        fixture.create(32, false);

        assertEquals(List.of(11), fixture.nodesOfInstances());
    }

    @Test
    void shouldOpenALayerForEachRegionAndFillAFarLayerBeforeItOpensAnother()
    {
        final DefineAreaEncoder town = new DefineAreaEncoder().wrapAndApplyHeader(buffer, 0, fixture.header)
            .area(Keyword.of("town")).gameType("arena").capacity((short)2).reserve((short)0).layersMax(9)
            .idleMs(100_000).policy(LayerPolicy.FILL).replacedId(0);
        town.attributesCount(0);
        fixture.log.apply(buffer, town.limit());
        fixture.create(US, false);
        fixture.create(US, false);

        List.of(EU, US, US, EU).forEach(this::enterTown);

        assertEquals(List.of(12, 12, 11, 13), fixture.nodesOfInstances());
        assertEquals(List.of("3 instance=3", "4 instance=4", "5 instance=4", "6 instance=3"),
            fixture.rows("users", "id", "instance").subList(2, 6));
    }

    private void enterTown(final int region)
    {
        final int user = fixture.logIn(region);
        final int length = new TravelEncoder().wrapAndApplyHeader(buffer, 0, fixture.header)
            .requestSeq(1).area(Keyword.of("town")).instanceId(0).putJoinData(new byte[0], 0, 0).limit();
        fixture.node(region).send((it) -> it.request(user, 1, buffer, length));
    }

    @ParameterizedTest
    @CsvSource({ "'', 1 eu 2 us", "us, 2 us", "mars, ''" })
    void shouldListTheRoomsOfARegion(final String region, final String expected)
    {
        fixture.create(EU, false);
        fixture.create(US, false);
        fixture.node(11).send((it) -> it.started(1));
        fixture.node(12).send((it) -> it.started(2));
        final FindRoomsEncoder query = new FindRoomsEncoder().wrapAndApplyHeader(buffer, 0, fixture.header)
            .queryId(1).gameType("arena").roomsMax((short)9);
        query.conditionsCount(0);
        final PendingQuery pending = new PendingQuery();
        assertTrue(pending.accept(buffer, 0, query.region(region).limit(), 0));
        pending.execute(fixture.log.engine(), 0);

        final List<String> rooms = new ArrayList<>();
        new RoomsFoundDecoder().wrapAndApplyHeader(pending.result(), 0, new MessageHeaderDecoder()).rooms()
            .forEach((entry) -> rooms.add(textOf(entry)));
        assertEquals(expected, String.join(" ", rooms));
    }

    private static String textOf(final RoomsFoundDecoder.RoomsDecoder entry)
    {
        final UnsafeBuffer bytes = new UnsafeBuffer(0, 0);
        entry.wrapRoom(bytes);
        final ListedRoomDecoder room = new ListedRoomDecoder().wrapAndApplyHeader(bytes, 0, new MessageHeaderDecoder());
        assertEquals(0, room.attributes().count() + room.tags().count() + room.skipLabel());
        return room.instanceId() + " " + room.region();
    }

    @ParameterizedTest
    @CsvSource({ "FALSE, false, 0", "TRUE, false, 11", "FALSE, true, 22", "TRUE, true, 22" })
    void shouldKeepAStandbyInItsRegionUnlessTheGameAllowsAnother(
        final BooleanType allowsFar, final boolean hasSecondNode, final int expected)
    {
        fixture.create(US, false);
        if (hasSecondNode)
        {
            fixture.addGameNode(22, US);
        }
        fixture.node(12).send((it) -> it.add((into, at) -> new InstanceStartedEncoder()
            .wrapAndApplyHeader(into, at, fixture.header).instanceId(1).wantsStandby(BooleanType.TRUE)
            .allowsFarStandby(allowsFar).encodedLength()));

        assertEquals(List.of("1 node=" + expected), fixture.rows("standbys", "id", "node"));
    }

    @ParameterizedTest
    @CsvSource({ "0, ''", "1, 13" })
    void shouldMoveAMatchOutOfItsFullRegionOnlyWithTheEdition(final short edition, final String expected)
    {
        describeOwnJar(edition);
        fixture.create(US, false);
        fixture.create(US, false);
        final int user = fixture.logIn(EU);
        final TestNode match = TestNode.match(fixture.log, 5).up();
        final long queue = Keyword.of("duel");
        match.send((it) -> it.add((into, at) -> new PutQueueEncoder().wrapAndApplyHeader(into, at, fixture.header)
            .commandId(-1).queue(queue).timeoutMs(60_000).putDefinition(new byte[1], 0, 1).encodedLength()));
        match.send((it) -> it.add((into, at) ->
        {
            final PlaceMatchEncoder place = new PlaceMatchEncoder().wrapAndApplyHeader(into, at, fixture.header)
                .matchId(1).queue(queue).gameType("arena").seatsMax((short)2);
            place.playersCount(1).next().userId(user).putAttributes(new byte[0], 0, 0);
            return place.region("us").putParameters(new byte[0], 0, 0).encodedLength();
        }));

        assertEquals(expected, fixture.nodesOfInstances().stream().skip(2).map(String::valueOf).findAny().orElse(""));
    }

    @ParameterizedTest
    @CsvSource({ "1, 0", "129, 1" })
    void shouldKeepOnlyAnEngineServerForItsResultAfterTheLastLeaver(final short edition, final int instances)
    {
        describeOwnJar(edition);
        describeOwnJar(edition);
        fixture.create(EU, false);
        fixture.node(11).send((it) -> it.started(1).accepted(1, 1));

        fixture.node(EU).send((it) -> it.leave(1, 1));

        assertEquals(instances, fixture.nodesOfInstances().size());
    }

    private void describeOwnJar(final short edition)
    {
        final int length = new DescribeGameEncoder().wrapAndApplyHeader(buffer, Short.BYTES, fixture.header)
            .gameType("arena").seatsMin((short)1).seatsMax((short)4).edition(edition).limit();
        buffer.putShort(0, (short)(length - Short.BYTES), ByteOrder.LITTLE_ENDIAN);
        final long version = Keyword.of("jar");
        List.of(11, 12, 13).forEach((id) -> fixture.node(id).send((batch) -> batch
            .add((into, at) -> new DescribeVersionEncoder().wrapAndApplyHeader(into, at, fixture.header)
                .version(version).isLast(BooleanType.TRUE).putPart(buffer, 0, length).encodedLength())
            .add((into, at) -> new VersionLoadedEncoder().wrapAndApplyHeader(into, at, fixture.header)
                .version(version).isOwn(BooleanType.TRUE).failure("").encodedLength())));
    }
}
