package io.muster.game.host;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.WriteResult;
import io.muster.game.Account;
import io.muster.game.Change;
import io.muster.game.Player;
import io.muster.game.Stage;
import io.muster.game.host.FakeWorldNodes.WorldRequest;
import io.muster.game.store.SpoolLevel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SpooledWritesTest
{
    private static final String RELEASE_AFTER_RESTART = "100/" + (1L << 52) + " release";

    @TempDir
    private Path directory;
    private StoreFixture node;
    private Player ada;

    @BeforeEach
    void start()
    {
        node = new StoreFixture(directory, StoreFixture.STORE_ID);
        ada = node.seat(5, 100);
    }

    @AfterEach
    void close()
    {
        node.close();
    }

    @Test
    void shouldSendOneWriteOfEachOwnerAfterOneSyncAndDeliverTheOutcomes()
    {
        final Player bob = node.seat(6, 101);
        final int syncs = node.disk.syncs;
        node.inTick((stage) -> Stream.of(ada, ada, bob).forEach((player) -> stage.grant(player, "coins", 1, "")));

        final List<WorldRequest> first = node.requests();
        assertEquals(List.of("100/1 ADD coins", "101/1 ADD coins"), first.stream().map(WorldRequest::text).toList());
        assertEquals(syncs + 1, node.disk.syncs);
        node.world.written(first.get(0), WriteResult.DUPLICATE, RefusalCode.NONE);
        node.world.written(first.get(0), WriteResult.DUPLICATE, RefusalCode.NONE);
        node.world.written(node.request(), WriteResult.REFUSED, RefusalCode.BALANCE_TOO_HIGH);
        node.advance(10);
        assertEquals(List.of("1 NONE {coins=6}", "2 BALANCE_TOO_HIGH {coins=6}"), node.games.get(0).outcomes);
    }

    @Test
    void shouldRefuseAWriteToAnAccountThatHadNoSeat()
    {
        node.inTick((stage) -> stage.grant(ada.withAccount(new Account(9)), "coins", 1, ""));
        node.advance(10);

        assertEquals(List.of("1 OWNER_FOREIGN {}"), node.games.get(0).outcomes);
        assertEquals(List.of(), node.requests());
    }

    @ParameterizedTest
    @CsvSource({
        "leave, 100/1 PUT left; 100/2 release",
        "removal, 100/1 PUT left; 100/2 release",
        "end, 100/1 PUT ended; 100/2 release",
        "stop, 100/1 PUT ended; 100/2 release",
        "crash, 100/1 release",
        "link, 100/1 PUT ended; 100/2 release",
        "stuck, 100/1 release",
        "close, 100/1 PUT ended; 100/2 release"
    })
    void shouldReleaseAfterTheLastWriteHoweverTheSeatEnds(final String end, final String expected)
    {
        switch (end)
        {
            case "leave" -> node.event(node.messages.vacateSeat(1, 5));
            case "removal" -> node.inTick((stage) -> stage.releaseSeat(5));
            case "end" -> node.inTick(Stage::end);
            case "stop" -> node.event(node.messages.stopInstance(1));
            case "crash" -> node.inTick((stage) -> stage.player(-1));
            case "link" -> node.link.onDown(RefusalCode.LEASE_EXPIRED);
            case "stuck" ->
            {
                node.isWorkerStuck = true;
                node.advance(3_300);
            }
            default ->
            {
                node.host.agent().beginStop();
                node.host.workers().get(0).onClose();
            }
        }

        assertEquals(expected, String.join("; ", node.serve()));
        assertTrue(node.channel.isSettled());
        node.advance(500);
        assertEquals(Long.MAX_VALUE, node.store.timerNs());
        assertEquals(List.of(), restart(StoreFixture.STORE_ID).serve());
    }

    @Test
    void shouldSendTheWritesAndThenTheReleaseAfterEachKill()
    {
        node.inTick((stage) -> stage.grant(ada, "coins", 1, ""));
        node.inTick((stage) -> stage.store(ada, "saves", "a", ""));
        restart(StoreFixture.STORE_ID);

        assertEquals(List.of("100/1 ADD coins", "100/2 PUT a", RELEASE_AFTER_RESTART),
            restart(StoreFixture.STORE_ID).serve());
    }

    @Test
    void shouldKeepTheWritesOfAStoppedNodeWhoseStoreIsAway()
    {
        node.host.workers().get(0).onClose();
        node.store.onClose();

        assertEquals(List.of("100/1 PUT ended", "100/2 release"), restart(StoreFixture.STORE_ID).serve());
    }

    @Test
    void shouldRepeatTheSameIdAndAcceptALateReply()
    {
        node.inTick((stage) -> stage.grant(ada, "coins", 1, ""));
        final WorldRequest first = node.request();
        node.world.written(first, WriteResult.UNKNOWN, RefusalCode.STORE_AWAY);
        assertNotEquals(first.nodeId(), node.request().nodeId());
        node.advance(10_000);

        assertEquals(Set.of("100/1 ADD coins"), node.requests().stream().map(WorldRequest::text).collect(
            Collectors.toSet()));
        assertEquals(SpoolLevel.DEGRADED.ordinal(), node.counters.value("spool_level"));
        node.world.succeed(first);
        node.advance(2_000);
        assertEquals(List.of("1 NONE {coins=6}"), node.games.get(0).outcomes);
        assertEquals(List.of(), node.requests());
    }

    @Test
    void shouldProbeAStoreThatIsAwayAndThenDoubleTheWindow()
    {
        final List<Player> players = IntStream.range(10, 41).mapToObj((user) -> node.seat(user, user)).toList();
        node.inTick((stage) -> players.forEach((player) -> stage.grant(player, "coins", 1, "")));
        for (List<WorldRequest> sent = node.requests(); !sent.isEmpty(); sent = node.requests())
        {
            sent.forEach((write) -> node.world.written(write, WriteResult.UNKNOWN, RefusalCode.STORE_AWAY));
        }
        node.advance(100);

        final List<Integer> windows = new ArrayList<>();
        for (List<WorldRequest> sent = node.requests(); !sent.isEmpty(); sent = node.requests())
        {
            windows.add(sent.size());
            sent.forEach(node.world::succeed);
        }
        assertEquals(List.of(1, 2, 4, 8, 16), windows);
    }

    @Test
    void shouldParkOneOwnerUntilAnOperatorRetriesOrSkips()
    {
        final Player bob = node.seat(6, 101);
        node.inTick((stage) -> stage.write(ada, Change.grant("coins", 3, ""), Change.store("saves", "a", "text")));
        node.world.written(node.request(), WriteResult.REFUSED, RefusalCode.STORE_REJECTED);
        node.inTick((stage) -> Stream.of(ada, bob).forEach((player) -> stage.grant(player, "gems", 1, "")));
        assertEquals(List.of("101/1 ADD gems"), node.serve());
        assertEquals(List.of("ADD coins 3", "PUT saves/a 4 bytes"), node.store.parked().get(0).changes());
        assertEquals(1, node.counters.value("spool_parked_owners"));
        assertEquals(List.of(), node.store.skip(6));

        assertEquals(2, node.store.retry(5).get(0).writes());
        node.world.written(node.request(), WriteResult.REFUSED, RefusalCode.WRITE_DIVERGED);
        node.work();
        assertEquals(RefusalCode.WRITE_DIVERGED, node.store.skip(5).get(0).code());
        final WorldRequest next = node.request();
        assertEquals("100/2 ADD gems", next.text());
        assertFalse(next.followsSeat());
        node.advance(10);
        assertEquals("1 STORE_REJECTED {}", node.games.get(0).outcomes.get(1));
    }

    @Test
    void shouldParkWritesThatAreAheadOfTheStoreAndThenApplyOrDropThemAll()
    {
        final Player bob = node.seat(6, 101);
        node.inTick((stage) -> Stream.of(ada, ada, bob, bob).forEach((player) -> stage.grant(player, "gems", 1, "")));
        for (final WorldRequest first : node.requests())
        {
            assertTrue(first.followsSeat());
            node.world.written(first, WriteResult.REFUSED, RefusalCode.STORE_OLDER);
        }
        assertEquals(List.of(), node.requests());

        assertEquals(RefusalCode.STORE_OLDER, node.store.retry(5).get(0).code());
        final WorldRequest allowed = node.request();
        assertFalse(allowed.followsSeat());
        node.world.succeed(allowed);
        assertEquals(List.of("100/2 ADD gems"), node.serve());

        assertEquals(List.of("ADD gems 1", "ADD gems 1"), node.store.skip(6).get(0).changes());
        node.world.written(node.request(), WriteResult.REFUSED, RefusalCode.STORE_OLDER);
        node.advance(10);
        assertEquals(List.of(), node.store.parked());
        assertEquals(2, node.counters.value("spool_skipped_total"));
    }

    @Test
    void shouldSendNoWriteToAnotherStoreUnlessAnOperatorAsks()
    {
        node.inTick((stage) -> stage.grant(ada, "coins", 1, ""));

        assertEquals(List.of(), restart(StoreFixture.STORE_ID + 1).serve());
        assertEquals(RefusalCode.STORE_FOREIGN, node.store.retry(5).get(0).code());
        assertEquals(List.of("100/1 ADD coins", RELEASE_AFTER_RESTART), node.serve());
    }

    @Test
    void shouldClimbTheLadderAndDropNothing()
    {
        fill(5);
        node.event(node.messages.startInstance(2, "saving", 0));
        node.event(node.messages.startInstance(3, "parrot", 0));
        assertEquals(List.of("not started STORE_BEHIND", "started 3"), node.commands());
        fill(3);
        node.offer(1, 6, 101, "bob");
        assertEquals(List.of("declined STORE_BEHIND"), node.commands());
        fill(2);
        final int ticks = node.games.get(0).ticks;
        node.advance(100);
        assertEquals(ticks, node.games.get(0).ticks);

        assertEquals(10, node.serve().size());
        node.advance(10);
        assertEquals(10, node.games.get(0).outcomes.size());
        assertEquals(0, node.counters.value("spool_bytes"));
    }

    @Test
    void shouldPauseAndSendNothingUnsyncedWhileTheDiskIsFull()
    {
        node.event(node.messages.startInstance(2, "saving", 0));
        node.offer(2, 1, 0, "visitor");
        node.disk.isFull = true;
        node.inTick((stage) -> stage.grant(ada, "coins", 1, ""));
        final int ticks = node.games.get(0).ticks;
        node.advance(1_000);
        assertEquals(List.of(), node.requests());
        assertEquals(ticks, node.games.get(0).ticks);
        assertTrue(node.games.get(1).ticks >= 100, "a game of visitors is paused");

        node.disk.isFull = false;
        node.advance(500);
        assertEquals(List.of("100/1 ADD coins"), node.serve());
        node.advance(10);
        assertTrue(node.games.get(0).ticks > ticks);
    }

    @Test
    void shouldFinishADrainWhenTheSpoolIsEmpty()
    {
        node.event(node.messages.nodeDraining(true));
        node.event(node.messages.stopInstance(1));
        assertEquals(List.of("left 1"), node.commands());

        node.serve();
        assertEquals(List.of("left 0"), node.commands());
    }

    @Test
    void shouldFinishADrainAfterThirtySecondsWithoutTheStore()
    {
        node.event(node.messages.nodeDraining(true));
        node.event(node.messages.stopInstance(1));
        node.advance(29_000);
        assertEquals(List.of("left 1"), node.commands());

        node.advance(1_000);
        assertEquals(List.of("left 0"), node.commands());
    }

    /** Writes a tenth of the spool's limit so many times. */
    private void fill(final int tenths)
    {
        final String text = "x".repeat(StoreFixture.SPOOL_BYTES_MAX / 10);
        IntStream.range(0, tenths).forEach((i) -> node.inTick((stage) -> stage.store(ada, "saves", "a", text)));
    }

    private StoreFixture restart(final long storeId)
    {
        node.close();
        node = new StoreFixture(directory, storeId);
        return node;
    }
}
