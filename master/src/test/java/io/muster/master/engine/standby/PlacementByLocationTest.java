package io.muster.master.engine.standby;

import io.muster.codecs.AssignStandbyDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.InstanceStartedEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.LocateNodeEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.PlaceMatchEncoder;
import io.muster.codecs.PutQueueEncoder;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import io.muster.master.engine.findrecords.FindRecordsBuilder;
import io.muster.master.engine.findrecords.QueryResult;
import io.muster.master.engine.settings.FeatureLevel;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The game nodes 2 to 4 have zones and regions. */
class PlacementByLocationTest
{
    private final TestLog log = TestLog.atLevel(FeatureLevel.SURVIVAL);
    private final TestNode session = TestNode.session(log, 1).up();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();

    @ParameterizedTest
    @CsvSource({ "a, '', b, '', 4", "b, '', a, '', 3", "b, us, a, '', 4", "a, us, b, us, 4" })
    void shouldPreferTheRegionAndThenAnotherZoneForAStandby(
        final String zone3, final String region3, final String zone4, final String region4, final int expected)
    {
        final TestNode primary = gameNode(2, "a", "");
        gameNode(3, zone3, region3);
        gameNode(4, zone4, region4);
        session.send((it) -> it.enter(11, 901, "ann").create(1, 1, "arena", 0));
        primary.send((it) -> it.add((buffer, at) -> new InstanceStartedEncoder().wrapAndApplyHeader(buffer, at, header)
            .instanceId(1).wantsStandby(BooleanType.TRUE).encodedLength()));

        assertEquals(List.of(expected), primary.receive(AssignStandbyDecoder.TEMPLATE_ID, (event, offset) ->
            new AssignStandbyDecoder().wrapAndApplyHeader(event, offset, new MessageHeaderDecoder()).nodeId()));
    }

    @ParameterizedTest
    @CsvSource({ "eu-west, 3", "us-east, 4", "ap-south, 2", "'', 2" })
    void shouldPlaceAMatchInItsRegionOrAnywhereIfThatHasNoNode(final String region, final int expected)
    {
        gameNode(2, "a", "");
        gameNode(3, "a", "eu-west");
        gameNode(4, "a", "us-east");
        final TestNode match = TestNode.match(log, 5).up();
        final long queue = Keyword.of("duel");
        match.send((it) -> it.add((buffer, at) -> new PutQueueEncoder().wrapAndApplyHeader(buffer, at, header)
            .commandId(-1).queue(queue).timeoutMs(60_000).putDefinition(new byte[1], 0, 1).encodedLength()));
        session.send((it) -> it.enter(11, 901, "ann"));
        match.send((it) -> it.add((buffer, at) ->
        {
            final PlaceMatchEncoder place = new PlaceMatchEncoder().wrapAndApplyHeader(buffer, at, header)
                .matchId(1).queue(queue).gameType("arena").seatsMax((short)2);
            place.playersCount(1).next().userId(1).putAttributes(new byte[0], 0, 0);
            return place.region(region).putParameters(new byte[0], 0, 0).encodedLength();
        }));

        assertEquals(List.of("1 node=" + expected),
            QueryResult.of(log.engine(), new FindRecordsBuilder("instances").columns("id", "node"), 0).rows);
    }

    private TestNode gameNode(final int nodeId, final String zone, final String region)
    {
        final TestNode node = TestNode.game(log, nodeId, 3, "arena").up();
        node.send((it) -> it.add((buffer, at) -> new LocateNodeEncoder().wrapAndApplyHeader(buffer, at, header)
            .zone(Keyword.of(zone)).region(region).encodedLength()));
        return node;
    }
}
