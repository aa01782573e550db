package io.muster.master.engine.world;

import io.muster.codecs.BeginOperationEncoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.CancelOperationEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.OperationKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.TargetKind;
import io.muster.master.engine.BatchBuilder;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.findrecords.FindRecordsBuilder;
import io.muster.master.engine.findrecords.QueryResult;
import io.muster.master.engine.settings.FeatureLevel;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class StoreOffersTest
{
    private static final String FOREIGN = "NodeDown STORE_FOREIGN";

    private final TestLog log = TestLog.atLevel(FeatureLevel.WORLD);
    private final TestNode game = TestNode.game(log, 2, 3, "arena").up();
    private final TestNode first = TestNode.world(log, 3).up();
    private final TestNode second = TestNode.world(log, 4).up();
    private long operationKey;

    @Test
    void shouldIntroduceWorldNodesToTheOtherKindsOnly()
    {
        final TestNode session = TestNode.session(log, 1);
        session.register();

        assertEquals(List.of("NodeUp 3", "NodeUp 4", "NodeUp 1"), starts(game.receive()));
        assertEquals(List.of("NodeUp 1"), starts(first.receive()));
        assertEquals(List.of("NodeRegistered", "NodeUp 2", "NodeUp 3", "NodeUp 4"), starts(session.receive()));
    }

    private static List<String> starts(final List<String> events)
    {
        return events.stream().map((event) -> event.replaceFirst("^(\\w+ \\d+).*", "$1")).toList();
    }

    @Test
    void shouldGiveSlotsToAdmittedNodesAndTakeThemFromLostOnes()
    {
        game.receive();
        assertEquals(List.of("SlotsChanged 1 store 10 [3]"), first.exchange((it) -> it.offerStore(10, 20, 30, 0)));
        assertEquals(List.of(), second.receive(), "its store is not known yet");

        second.send((it) -> it.offerStore(10, 20, 30, 0));
        log.addRestoredReplica();
        first.send(BatchBuilder::deregister);

        assertEquals(List.of("SlotsChanged 1 store 10 [3]", "SlotsChanged 2 store 10 [3, 4]",
            "SlotsChanged 3 store 10 [4]", "NodeGone 3"), game.receive());
        assertEquals(List.of("1 store=10 accounts=20 epoch=3 nodes=1 fence=0"), rows("store"));
        game.register();
        assertTrue(game.receive().contains("SlotsChanged 3 store 10 [4]"));
    }

    @ParameterizedTest
    @CsvSource({ "11, 20, 30, 0", "10, 21, 30, 0", "10, 20, 31, 0", "11, 20, 30, 12", "11, 20, 30, 20", "0, 0, 30, 0" })
    void shouldDeclareANodeWithOtherDatabasesDown(
        final long storeId, final long accountsId, final long locationId, final long replacedId)
    {
        first.send((it) -> it.offerStore(10, 20, 30, 0));

        assertEquals(
            List.of(FOREIGN), second.exchange((it) -> it.offerStore(storeId, accountsId, locationId, replacedId)));
        assertEquals(List.of("1 store=10 accounts=20 epoch=1 nodes=1 fence=0"), rows("store"));
    }

    @Test
    void shouldAdoptTheAccountsLaterAndLetTheFilesMoveWhileNoOtherNodeIsUp()
    {
        first.send((it) -> it.offerStore(10, 0, 30, 0).offerStore(10, 20, 30, 0).deregister());

        assertEquals(List.of("SlotsChanged 3 store 10 [4]"), second.exchange((it) -> it.offerStore(10, 0, 31, 0)));
        assertEquals(List.of(FOREIGN), second.exchange((it) -> it.offerStore(10, 21, 31, 0)));
    }

    @ParameterizedTest
    @CsvSource({ "11, 10", "10, 20" })
    void shouldReplaceADatabaseOnce(final long storeId, final long replacedId)
    {
        first.exchange((it) -> it.offerStore(10, 20, 30, 0));
        second.send((it) -> it.offerStore(storeId, 21, 31, replacedId));

        assertEquals(List.of(FOREIGN), first.receive());
        assertEquals(List.of("1 store=" + storeId + " accounts=21 epoch=3 nodes=1 fence=0"), rows("store"));
        assertEquals(List.of(FOREIGN), first.up().exchange((it) -> it.offerStore(storeId, 22, 31, replacedId)));
    }

    @Test
    void shouldDrainTheLastNodeWithSlotsOnlyByForce()
    {
        first.send((it) -> it.offerStore(10, 20, 30, 0));
        game.receive();
        assertEquals(RefusalCode.LAST_NODE, begin(OperationKind.DRAIN, 3, false), "the other node has no store");

        assertEquals(RefusalCode.NONE, begin(OperationKind.DRAIN, 3, true));
        first.send((it) -> it.reportDrain(0));
        log.advance(100);
        assertEquals(List.of("done"), QueryResult.of(log.engine(),
            new FindRecordsBuilder("operations").equal("id", 2).columns("state"), 0).rows);
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[64]);
        log.apply(buffer, new CancelOperationEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .operationId(2).requestedBy("eve").limit());

        assertEquals(List.of("SlotsChanged 2 store 10 []", "SlotsChanged 3 store 10 [3]"), game.receive());
    }

    @Test
    void shouldGiveNoSlotsToANodeThatRegistersAgainDuringItsDrain()
    {
        first.send((it) -> it.offerStore(10, 20, 30, 0));
        second.send((it) -> it.offerStore(10, 20, 30, 0));
        assertEquals(RefusalCode.NONE, begin(OperationKind.DRAIN, 3, false));

        assertEquals(
            List.of("SlotsChanged 3 store 10 [4]"), first.up().exchange((it) -> it.offerStore(10, 20, 30, 0)));
    }

    @Test
    void shouldAddOneShardAtATime()
    {
        assertEquals(RefusalCode.NONE, begin(OperationKind.ADD_SHARD, 0, false));
        assertEquals(RefusalCode.OPERATION_RUNNING, begin(OperationKind.ADD_SHARD, 0, false));
        assertEquals(List.of("add-shard", "add-shard"),
            QueryResult.of(log.engine(), new FindRecordsBuilder("operations").columns("kind"), 0).rows);
    }

    @Test
    void shouldSendCollectionsBeforeTheFirstSlotsAndThenEachChange()
    {
        game.send((it) -> it.collection("saves", 100).collection("ratings", 1).collection("huge", 65_537));
        assertEquals(List.of("CollectionDeclared saves 100", "SlotsChanged 1 store 10 [3]"),
            first.exchange((it) -> it.offerStore(10, 20, 30, 0)));

        game.send((it) -> it.collection("saves", 100).collection("saves", 200));

        assertEquals(List.of("CollectionDeclared saves 200"), first.receive());
        assertEquals(List.of("1 name=saves bytes-max=200 public=1 writable=0"), rows("collections"));
    }

    @Test
    void shouldRefuseCollectionsBeyondTheLimit()
    {
        game.send((it) ->
            IntStream.rangeClosed(0, CollectionDirectory.COLLECTIONS_MAX).forEach((i) -> it.collection("c" + i, 1)));

        assertEquals(1, log.engine().refusals(RefusalCode.COLLECTIONS_FULL));
        assertEquals(CollectionDirectory.COLLECTIONS_MAX + 1,
            first.exchange((it) -> it.offerStore(10, 20, 30, 0)).size(), "all fit into the smallest outbox");
    }

    private List<String> rows(final String table)
    {
        return QueryResult.of(log.engine(), new FindRecordsBuilder(table), 0).rows;
    }

    private RefusalCode begin(final OperationKind kind, final int nodeId, final boolean isForced)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        final int length = new BeginOperationEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .operationKey(++operationKey).kind(kind).target(nodeId).timeoutMs(9_000)
            .targetKind(nodeId == 0 ? TargetKind.CLUSTER : TargetKind.NODE).leaseMs(nodeId == 0 ? 5_000 : 0).executor(1)
            .isForced(isForced ? BooleanType.TRUE : BooleanType.FALSE)
            .requestedBy("anna").reason("").parameters("").limit();
        assertEquals(ApplyResult.APPLIED, log.apply(buffer, length));
        return log.engine().operationReply().code();
    }
}
