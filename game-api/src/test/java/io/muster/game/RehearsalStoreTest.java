package io.muster.game;

import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.WriteOwnerEncoder;
import io.muster.codecs.world.StoreLimits;
import io.muster.game.WriteOutcome.Cause;
import io.muster.game.WriteOutcome.Result;
import io.muster.game.runner.GameTypeValidator;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import static io.muster.game.Change.delete;
import static io.muster.game.Change.grant;
import static io.muster.game.Change.spend;
import static io.muster.game.Change.store;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests the writes of a game, from its stage to the store of a rehearsal and back. */
class RehearsalStoreTest
{
    private static final long ANN = 7;
    private static final List<DocumentCollection> COLLECTIONS =
        List.of(DocumentCollection.of("saves", 8), DocumentCollection.of("maps", DocumentCollection.BYTES_MAX));

    private final ShopType type = new ShopType(COLLECTIONS, true, false, new ArrayList<>());
    private final Rehearsal rehearsal = new Rehearsal(type, 1);
    private final RehearsalStore store = rehearsal.store();
    private final Shop shop = type.games.get(0);

    @Test
    void shouldLoadBalancesRatingsAndDeclaredCollectionsBeforeTheJoinAttempt()
    {
        store.preset(ANN, grant("coins", 5, ""), store("saves", "b", "2"), store("saves", "a", "1"),
            store("other", "a", "3"), store("ratings", "1v1", "{\"mean\":1.5E3,\"deviation\": 80.5,\"games\":3}"));

        final Account account = ann().account();

        assertEquals(account, shop.asked.account());
        assertEquals(5, account.balance("coins"));
        assertEquals(List.of("1", "2"), account.documents("saves").stream().map(Document::text).toList());
        assertNull(account.document("other", "a"));
        assertEquals(new Rating(1500, 80.5, 3), account.rating("1v1"));
        assertNull(account.rating("2v2"));
    }

    @Test
    void shouldPassTheOutcomeInTheNextTickWithTheSeatAndTheNewBalances()
    {
        final Player ann = ann();
        assertEquals(1, shop.stage.grant(ann, "coins", 10, "win"));
        assertEquals(2, shop.stage.spend(ann, "coins", 10, "fee"));
        assertEquals(List.of(), shop.outcomes);

        rehearsal.tick();

        assertEquals(List.of(1, 1), shop.seats);
        assertEquals(List.of(1L, 2L), shop.outcomes.stream().map(WriteOutcome::number).toList());
        assertEquals(Map.of("coins", 10L), shop.outcomes.get(0).balances());
        assertEquals(Map.of("coins", 0L), shop.outcomes.get(1).balances());
        assertEquals("[grant 10 coins (win), spend 10 coins (fee)]", store.ledger(ANN).toString());
    }

    @Test
    void shouldApplyAllChangesOfAWriteOrNone()
    {
        store.preset(ANN, grant("coins", 15, ""));
        final Player ann = ann();
        final Change[] purchase = { grant("sword", 1, ""), store("saves", "a", "x"), spend("coins", 10, "") };
        assertEquals(Result.STORED, write(ann, purchase).result());
        final Account bought = store.account(ANN);

        final WriteOutcome second = write(ann, purchase);

        assertEquals(Cause.BALANCE_TOO_LOW, second.cause());
        assertEquals(Map.of("coins", 5L, "sword", 1L), second.balances());
        assertEquals(bought, store.account(ANN));
    }

    @Test
    void shouldChangeADocumentOnlyAtTheExpectedVersion()
    {
        final Player ann = ann();
        final long version = write(ann, store("saves", "a", "1").ifVersion(Change.ABSENT)).version();

        assertEquals(Result.CONFLICT, write(ann, store("saves", "a", "2").ifVersion(Change.ABSENT)).result());
        assertEquals(Result.CONFLICT, write(ann, delete("saves", "a").ifVersion(version + 1)).result());
        assertEquals(version, store.account(ANN).document("saves", "a").version());
        assertTrue(write(ann, delete("saves", "a").ifVersion(version)).isStored());
        assertEquals(List.of(), store.account(ANN).documents());
    }

    @Test
    void shouldFenceTheDocumentsButNotTheGrantsOfAPlayerWhoSitsInAnotherGame()
    {
        final Player ann = ann();
        rehearsal.leave(1);
        assertTrue(write(ann, store("saves", "a", "first")).isStored());

        new Rehearsal(type, 2, store).join(0, "ann", ANN);

        assertEquals("first", type.games.get(1).asked.account().document("saves", "a").text());
        assertEquals(Result.FENCED, write(ann, store("saves", "a", "late"), grant("coins", 1, "")).result());
        assertEquals(2, write(ann, grant("coins", 2, "")).balance("coins"));
        assertEquals("first", store.account(ANN).document("saves", "a").text());
        assertEquals(List.of(Game.NO_SEAT, Game.NO_SEAT, Game.NO_SEAT), shop.seats);
    }

    @Test
    void shouldStoreWritesOfLeaveAndTerminate()
    {
        shop.isPayingAtTheEnd = true;
        ann();
        rehearsal.leave(1);
        shop.stage.end();
        rehearsal.tick();

        assertEquals("[grant 1 coins (leave), grant 1 coins (terminate)]", store.ledger(ANN).toString());
        assertEquals(List.of(), shop.outcomes);
    }

    @Test
    void shouldRefuseAVisitorAtItsOwnSeatAndAnAccountThatHadNoSeat()
    {
        rehearsal.join(0, "bob");
        rehearsal.join(2, "cid");

        assertEquals(Cause.ACCOUNT_REQUIRED, write(shop.stage.player(0), grant("coins", 1, "")).cause());
        assertEquals(Cause.OWNER_FOREIGN,
            write(new Player(1, "eve").withAccount(new Account(9)), grant("coins", 1, "")).cause());
        assertEquals(List.of(0, Game.NO_SEAT), shop.seats);
    }

    @Test
    void shouldRefuseBadNamesAmountsAndVersionsWithoutAChange()
    {
        final Player ann = ann();
        for (final Change bad : List.of(grant("", 1, ""), grant("é".repeat(25), 1, ""), grant("a\0", 1, ""),
            grant("\ud800", 1, ""), grant("a", 1, "r".repeat(49)), grant("a", 0, ""), grant("a", -1, ""),
            spend("a", -1, ""), spend("a", Long.MIN_VALUE, ""), grant("a", Change.AMOUNT_MAX + 1, ""),
            store("saves", "a", "").ifVersion(-2)))
        {
            assertEquals(Cause.WRITE_MALFORMED, write(ann, grant("coins", 1, ""), bad).cause(), bad::toString);
            assertThrows(IllegalArgumentException.class, () -> store.preset(ANN, bad));
        }
        assertEquals(Cause.WRITE_MALFORMED, write(ann).cause());
        assertEquals(new Account(ANN), store.account(ANN));
    }

    @Test
    void shouldRefuseWhatExceedsALimit()
    {
        final Player ann = ann();
        final String map = "m".repeat(DocumentCollection.BYTES_MAX);
        final Change[] many = Collections.nCopies(33, grant("coins", 1, "")).toArray(Change[]::new);

        assertEquals(Cause.DOCUMENT_TOO_LARGE, write(ann, store("saves", "a", "123456789")).cause());
        assertEquals(Cause.PAYLOAD_TOO_LARGE, write(ann, store("maps", "a", map), store("maps", "b", map)).cause());
        assertEquals(Cause.PAYLOAD_TOO_LARGE, write(ann, many).cause());
        assertTrue(write(ann, grant("gems", Change.AMOUNT_MAX, "")).isStored());
        assertEquals(Cause.BALANCE_TOO_HIGH, write(ann, grant("gems", 1, "")).cause());
        IntStream.range(0, 16).forEach((i) -> assertTrue(write(ann, store("maps", "m" + i, map)).isStored()));
        assertEquals(Cause.OWNER_FULL, write(ann, store("saves", "a", "1")).cause());
    }

    @Test
    void shouldThrowWhenTheWritesOfOneTickWouldFillTheMemoryOfTheHost()
    {
        final Player ann = ann();
        final Player visitor = new Player(2, "bob");
        final int writesMax = (16 + shop.stage.seatsMax()) * 2048;
        final String map = "m".repeat(DocumentCollection.BYTES_MAX);
        shop.stage.store(ann, "maps", "a", map);
        IntStream.range(map.length() / 512, writesMax).forEach((i) -> shop.stage.grant(visitor, "coins", 1, ""));

        assertThrows(IllegalStateException.class, () -> shop.stage.grant(ann, "coins", 1, ""));

        rehearsal.tick();
        assertEquals(shop.outcomes.size() + 1, write(ann, grant("coins", 1, "")).number());
        assertEquals(1, store.account(ANN).balance("coins"));
    }

    @Test
    void shouldThrowForAnUndeclaredCollectionAndForATypeWithoutStore()
    {
        final Player ann = ann();
        final ShopType plain = new ShopType(List.of(), false, false, new ArrayList<>());
        store.preset(ANN, grant("coins", 1, ""));
        new Rehearsal(plain, 1, store).join(0, "ann", ANN);

        assertTrue(assertThrows(IllegalArgumentException.class, () -> shop.stage.delete(ann, "ratings", "1v1"))
            .getMessage().contains("does not declare the collection 'ratings'"));
        assertThrows(IllegalStateException.class, () -> plain.games.get(0).stage.grant(ann, "coins", 1, ""));
        assertEquals(new Account(ANN), plain.games.get(0).asked.account());
    }

    @Test
    void shouldDeclineAVisitorIfTheTypeRequiresAnAccount()
    {
        final Rehearsal members = new Rehearsal(new ShopType(List.of(), false, true, new ArrayList<>()), 1);

        assertFalse(members.join(0, "bob"));
        assertTrue(members.join(0, "ann", ANN));
    }

    @Test
    void shouldRestoreWriteNumbersAndWaitingOutcomesWithAStoreOfItsOwn()
    {
        final Player ann = ann();
        shop.stage.grant(ann, "coins", 1, "");
        final Rehearsal restored = rehearsal.restored();
        final Shop copy = type.games.get(1);

        assertEquals(2, copy.stage.store(ann, "saves", "a", "copy"));
        restored.tick();

        assertEquals(List.of(true, true), copy.outcomes.stream().map(WriteOutcome::isStored).toList());
        assertEquals(1, restored.store().account(ANN).balance("coins"));
        assertNull(store.account(ANN).document("saves", "a"));
    }

    @Test
    void shouldRejectInvalidDeclarations()
    {
        final DocumentCollection saves = COLLECTIONS.get(0);
        for (final List<DocumentCollection> invalid : List.of(
            List.of(DocumentCollection.of("Saves", 1)), List.of(DocumentCollection.of("ratings", 1)),
            List.of(DocumentCollection.of("a", 0)), List.of(DocumentCollection.of("a", 65_537)),
            List.of(saves, saves.published()),
            IntStream.range(0, 17).mapToObj((i) -> DocumentCollection.of("c" + i, 1)).toList()))
        {
            assertThrows(IllegalArgumentException.class,
                () -> GameTypeValidator.check(new ShopType(invalid, true, false, null)), invalid::toString);
        }
        assertThrows(IllegalArgumentException.class,
            () -> GameTypeValidator.check(new ShopType(COLLECTIONS, false, false, null)));
    }

    @Test
    void shouldHaveTheLimitsOfTheRealStore()
    {
        assertEquals(List.of(StoreLimits.ANY_VERSION, StoreLimits.ABSENT), List.of(Change.ANY_VERSION, Change.ABSENT));
        final int changeBytes = WriteOwnerEncoder.ChangesEncoder.sbeBlockLength() + Change.NAME_BYTES_MAX +
            WriteOwnerEncoder.ChangesEncoder.nameHeaderLength() +
            WriteOwnerEncoder.ChangesEncoder.contentsHeaderLength();
        assertTrue(MessageHeaderEncoder.ENCODED_LENGTH + WriteOwnerEncoder.BLOCK_LENGTH +
            WriteOwnerEncoder.ChangesEncoder.sbeHeaderSize() + Stage.WRITE_CHANGES_MAX * changeBytes +
            Stage.WRITE_BYTES_MAX <= StoreLimits.MESSAGE_BYTES_MAX);
    }

    private Player ann()
    {
        rehearsal.join(1, "ann", ANN);
        return shop.stage.player(1);
    }

    private WriteOutcome write(final Player player, final Change... changes)
    {
        shop.stage.write(player, changes);
        rehearsal.tick();
        return shop.outcomes.get(shop.outcomes.size() - 1);
    }

    private record ShopType(
        List<DocumentCollection> collections, boolean usesStore, boolean requiresAccount, List<Shop> games)
        implements GameType
    {
        @Override
        public String name()
        {
            return "shop";
        }

        @Override
        public int seatsMax()
        {
            return 3;
        }

        @Override
        public Game newGame()
        {
            games.add(new Shop());
            return games.get(games.size() - 1);
        }
    }

    private static final class Shop implements Game
    {
        private final List<WriteOutcome> outcomes = new ArrayList<>();
        private final List<Integer> seats = new ArrayList<>();
        private Stage stage;
        private Player asked;
        private boolean isPayingAtTheEnd;

        @Override
        public void init(final Stage stage)
        {
            this.stage = stage;
        }

        @Override
        public boolean joinAttempt(final int seat, final Player player)
        {
            asked = player;
            return true;
        }

        @Override
        public void written(final int seat, final WriteOutcome outcome)
        {
            seats.add(seat);
            outcomes.add(outcome);
        }

        @Override
        public void leave(final int seat, final Player player, final LeaveReason reason)
        {
            pay(player, "leave");
        }

        @Override
        public void terminate()
        {
            pay(asked, "terminate");
        }

        @Override
        public int snapshot(final MutableDirectBuffer buffer, final int offset)
        {
            return 0;
        }

        private void pay(final Player player, final String reason)
        {
            if (isPayingAtTheEnd)
            {
                stage.grant(player, "coins", 1, reason);
            }
        }
    }
}
