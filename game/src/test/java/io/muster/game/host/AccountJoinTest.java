package io.muster.game.host;

import io.muster.codecs.RefusalCode;
import io.muster.game.Account;
import io.muster.game.Document;
import io.muster.game.Player;
import io.muster.game.host.FakeWorldNodes.WorldRequest;
import io.muster.game.store.Journey;
import io.muster.node.error.ErrorCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class AccountJoinTest
{
    @TempDir
    private Path directory;
    private StoreFixture node;

    @BeforeEach
    void start()
    {
        node = new StoreFixture(directory, StoreFixture.STORE_ID);
        node.commands();
    }

    @AfterEach
    void close()
    {
        node.close();
    }

    @Test
    void shouldLoadAllPagesBeforeTheJoinWhileTheGameTicks()
    {
        node.offer(1, 5, 100, "ada");
        final WorldRequest first = node.request();
        node.advance(50);
        node.world.page(first, RefusalCode.NONE, true, "a");
        node.world.page(first, RefusalCode.NONE, true, "a");
        final WorldRequest second = node.request();
        assertEquals(List.of(), node.commands());
        node.world.page(second, RefusalCode.NONE, false, "b");

        assertEquals(List.of("accepted 5"), node.commands());
        assertEquals("read 100 ratings saves after a", second.text());
        final Account account = node.games.get(0).players.get(0).account();
        assertEquals(List.of("a", "b"), account.documents().stream().map(Document::name).toList());
        assertEquals(5, account.balance("coins"));
        assertTrue(node.games.get(0).ticks >= 4);
    }

    @Test
    void shouldLoadNothingForVisitorsAndForGamesWithoutTheStore()
    {
        node.event(node.messages.startInstance(2, "parrot", 0));
        node.event(node.messages.startInstance(3, "members", 0));
        node.offer(1, 1, 0, "visitor");
        node.offer(2, 2, 100, "ada");
        node.offer(3, 3, 0, "visitor");

        assertEquals(List.of("started 2", "started 3", "accepted 1", "accepted 2", "declined ACCOUNT_REQUIRED"),
            node.commands());
        assertEquals(List.of(), node.requests());
    }

    @Test
    void shouldReleaseWhenALeaveOrAStopOvertakesTheLoad()
    {
        node.offer(1, 5, 100, "ada");
        final WorldRequest overtaken = node.request();
        node.event(node.messages.vacateSeat(1, 5));
        node.world.succeed(overtaken);
        assertEquals(List.of("100/1 release"), node.serve());

        node.offer(1, 5, 101, "ada");
        node.request();
        node.event(node.messages.stopInstance(1));
        assertEquals(List.of("101/1 release"), node.serve());
        assertEquals(List.of(), node.commands());
    }

    @Test
    void shouldKeepTheOldFenceForAPlayerThatTheGameDeclines()
    {
        final Player ada = node.seat(5, 100);
        node.event(node.messages.vacateSeat(1, 5));
        node.serve();
        node.offer(1, 5, 101, "nobody");
        assertEquals(List.of("read 101 ratings saves", "101/1 release"), node.serve());
        node.inTick((stage) -> stage.store(ada, "saves", "stale", ""));

        assertEquals(List.of("declined NONE"), node.commands());
        assertEquals(List.of("100/3 PUT stale"), node.serve());
    }

    @Test
    void shouldJoinAGroupWhenItsLastAccountHasLoaded()
    {
        final List<WorldRequest> reads = offerGroup("ada", "bob");
        node.offer(1, 7, 0, "visitor");
        node.world.succeed(reads.get(1));
        assertEquals(List.of(), node.commands());

        node.world.succeed(reads.get(0));

        assertEquals(List.of("accepted 5", "accepted 6", "accepted 7"), node.commands());
        assertEquals(List.of(5L, 5L, 0L),
            node.games.get(0).players.stream().map((it) -> it.account().balance("coins")).toList());
    }

    @Test
    void shouldReleaseAllAccountsOfAGroupThatTheGameDeclines()
    {
        offerGroup("ada", "bob").forEach(node.world::succeed);
        node.offer(1, 7, 0, "nobody");

        assertEquals(List.of("declined NONE"), node.commands());
        assertEquals(List.of("100/1 release", "101/1 release"), node.serve().stream().sorted().toList());
        assertEquals(List.of(), node.games.get(0).players);
    }

    @Test
    void shouldReleaseAllAccountsOfAGroupIfOneFailsToLoad()
    {
        final List<WorldRequest> reads = offerGroup("ada", "bob");
        node.offer(1, 7, 0, "visitor");
        node.world.succeed(reads.get(0));

        node.world.page(reads.get(1), RefusalCode.OWNER_DELETED, false);

        assertEquals(List.of("declined OWNER_DELETED"), node.commands());
        assertEquals(List.of("100/1 release", "101/1 release"), node.serve().stream().sorted().toList());
        assertEquals(List.of(), node.games.get(0).players);
    }

    /** Offers the first two of three members, and returns their reads. */
    private List<WorldRequest> offerGroup(final String first, final String second)
    {
        node.messages.journey = new Journey(1, 3, RefusalCode.NONE, Journey.NONE.destination());
        node.offer(1, 5, 100, first);
        node.offer(1, 6, 101, second);
        return node.requests();
    }

    @Test
    void shouldLoadBehindTheWritesOfThisNode()
    {
        node.seat(5, 100);
        node.event(node.messages.vacateSeat(1, 5));
        node.offer(1, 5, 101, "ada");

        assertEquals(List.of("100/1 PUT left", "100/2 release", "read 101 ratings saves"), node.serve());
        assertEquals(List.of("accepted 5"), node.commands());
    }

    @Test
    void shouldWaitFiveSecondsForAnEarlierSeat()
    {
        node.offer(1, 5, 100, "ada");
        for (int ms = 0; ms < 5_000; ms += 100)
        {
            assertEquals(List.of(), node.commands());
            node.requests().forEach((read) -> node.world.page(read, RefusalCode.SAVE_PENDING, false));
            node.advance(100);
        }

        assertEquals(List.of("declined SAVE_PENDING"), node.commands());
    }

    @Test
    void shouldDeclineAtOnceWhenTwoNodesFindTheStoreAway()
    {
        node.offer(1, 5, 100, "ada");
        final WorldRequest first = node.request();
        node.world.page(first, RefusalCode.STORE_AWAY, false);
        final WorldRequest second = node.request();
        node.world.page(second, RefusalCode.STORE_AWAY, false);

        assertNotEquals(first.nodeId(), second.nodeId());
        assertEquals(List.of("declined STORE_AWAY"), node.commands());
    }

    @Test
    void shouldJoinThroughTheOtherNodeWhenAWorldNodeIsDead()
    {
        node.offer(1, 5, 100, "ada");
        final int dead = node.request().nodeId();
        node.advance(1_000);
        node.world.succeed(node.request());
        assertEquals(List.of("accepted 5"), node.commands());

        for (int user = 6; user < 16; user++)
        {
            node.offer(1, user, 100 + user, "player");
            final WorldRequest read = node.request();
            assertNotEquals(dead, read.nodeId());
            node.world.succeed(read);
        }
    }

    @Test
    void shouldRepeatAtOnceWhenTheNodeLeavesTheTable()
    {
        node.offer(1, 5, 100, "ada");
        final int other = 41 + 42 - node.request().nodeId();
        node.slots(StoreFixture.STORE_ID, other);
        assertEquals(other, node.request().nodeId());

        node.slots(StoreFixture.STORE_ID);
        node.offer(1, 6, 101, "bob");
        assertEquals(List.of("declined NO_WORLD_NODE", "declined NO_WORLD_NODE"), node.commands());
    }

    @Test
    void shouldNeedNoDirectoryAndDeclareNothingBeforeTheClusterHasAStore()
    {
        final Path unused = directory.resolve("unused");
        try (StoreFixture other = new StoreFixture(unused, 0))
        {
            other.offer(1, 1, 0, "visitor");
            assertFalse(other.commands().contains("collection saves"));
            assertFalse(Files.exists(unused));
            assertEquals(Long.MAX_VALUE, other.store.timerNs());

            other.slots(StoreFixture.STORE_ID, 41);
            other.slots(StoreFixture.STORE_ID, 41, 42);
            assertEquals(List.of("collection saves"), other.commands());
            other.link.onDown(RefusalCode.LEASE_EXPIRED);
            other.slots(StoreFixture.STORE_ID, 41);
            assertEquals(List.of("collection saves"), other.commands());
        }
    }

    @Test
    void shouldServeVisitorsWhenTheSpoolCannotBeCreated() throws IOException
    {
        final Path file = Files.createFile(directory.resolve("file"));
        try (StoreFixture other = new StoreFixture(file.resolve("spool"), StoreFixture.STORE_ID))
        {
            other.commands();
            other.offer(1, 1, 0, "visitor");
            other.offer(1, 2, 100, "ada");

            assertEquals(List.of("accepted 1", "declined STORE_BEHIND"), other.commands());
            assertEquals(1, other.log.size());
            assertTrue(other.log.get(0).startsWith(ErrorCode.SPOOL_UNWRITABLE.code()));
            assertTrue(other.channel.isSettled());
        }
    }
}
