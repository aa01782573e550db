package io.muster.replay.instance;

import io.muster.codecs.CaptureWay;
import io.muster.codecs.GameDocumentLoadedDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.NodeKind;
import io.muster.game.Account;
import io.muster.game.AttributeSchema;
import io.muster.game.BalanceChange;
import io.muster.game.Change;
import io.muster.game.Document;
import io.muster.game.DocumentChange;
import io.muster.game.DocumentCollection;
import io.muster.game.Game;
import io.muster.game.GameParameters;
import io.muster.game.GameType;
import io.muster.game.LeaveReason;
import io.muster.game.Player;
import io.muster.game.Stage;
import io.muster.game.WriteOutcome;
import io.muster.game.journal.Journal;
import io.muster.game.journal.JournaledGame;
import io.muster.game.runner.GameListener;
import io.muster.game.runner.GameRunner;
import io.muster.game.runner.GameSetup;
import io.muster.game.runner.GameWrite;
import io.muster.game.runner.PreparedGame;
import io.muster.node.capture.Capture;
import io.muster.node.capture.CaptureReader;
import io.muster.node.capture.CaptureSettings;
import io.muster.node.capture.CaptureWriter;
import io.muster.node.error.CodedException;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Replays a game that reads and writes the store, from a capture alone. */
class StoreReplayTest
{
    private static final long INSTANCE = 5;
    private static final int LARGE_BYTES = 60_000;

    @TempDir
    private Path dir;

    @Test
    void shouldReplayAndListLoadsWritesAndOutcomes()
    {
        try (LiveGame live = new LiveGame("1m", true))
        {
            live.join(0, account(7, 1, 10));
            live.join(1, Account.NONE);
            live.ticks(2);
        }
        final List<String> lines = new ArrayList<>();

        final InstanceReplay replay = replay(1, "x").onStoreStep(lines::add).run();

        assertNull(replay.difference());
        assertEquals(4, replay.rerun().writesCompared());
        assertEquals(List.of(
            "tick 0: loaded account 7 of p0: balances {coins=3}, documents [saves/d0 (version 9)]",
            "tick 1: write 1 for account 7: grant 14 coins (pay), store saves/last (301 bytes, checksum)",
            "tick 1: write 2 for a visitor: refused with ACCOUNT_REQUIRED",
            "tick 2: outcome of write 1: stored, balances {coins=1}",
            "tick 2: outcome of write 2: ACCOUNT_REQUIRED"),
            lines.stream().limit(5).map((line) -> line.replaceAll("checksum \\w+", "checksum")).toList());
    }

    @Test
    void shouldReplayAChangeFromOutside()
    {
        try (LiveGame live = new LiveGame("1m", true))
        {
            live.join(1, account(7, 1, 10));
            live.runner.queueChange(1, new BalanceChange("gems", -2, 500, "für dich"));
            live.ticks(2);
        }
        final List<String> lines = new ArrayList<>();

        assertNull(replay(1, "x").onStoreStep(lines::add).run().difference());
        assertEquals("tick 1: balanceChanged of seat 1: gems by -2 to 500 (für dich)", lines.get(1));
    }

    @Test
    void shouldReplayChangedDocumentsFromTheFirstCall()
    {
        try (LiveGame live = new LiveGame("1m", true))
        {
            live.join(0, account(7, 1, 10));
            live.join(1, new Account(8));
            live.changeBags(3);
        }
        final List<String> lines = new ArrayList<>();

        assertNull(replay(1, "x").onStoreStep(lines::add).run().difference());
        assertTrue(lines.contains("tick 1: documentChanged of seat 1: bag/b1 (version 11)"), lines::toString);
        assertTrue(lines.contains("tick 3: documentChanged of seat 0: bag/b1 (deleted)"), lines::toString);
    }

    @Test
    void shouldStartFromALaterStateWhileDocumentsChangeInEachTick()
    {
        try (LiveGame live = new LiveGame("1m", false))
        {
            live.join(0, account(7, 1, LARGE_BYTES));
            live.join(1, new Account(8));
            live.changeBags(2);
            live.capture.setEnabled(true);
            live.changeBags(30);
        }

        final InstanceReplay replay = replay(1, "x").run();

        assertNull(replay.difference());
        assertTrue(replay.firstTick() >= 10 && replay.rerun().states() > 10, "from tick " + replay.firstTick());
    }

    @Test
    void shouldFindAnotherAmountAndAnotherLastByteOfADocument()
    {
        try (LiveGame live = new LiveGame("1m", true))
        {
            live.join(0, account(7, 1, 10));
            live.ticks(2);
        }

        final String amount = replay(2, "x").run().difference();
        final String document = replay(1, "y").run().difference();

        assertTrue(amount.matches("tick 1 .*live: write 1 .*grant 14 coins.*replay: .*grant 15 coins.*"), amount);
        assertTrue(document.matches("tick 1 .*live: write 1 .*checksum.*replay: write 1 .*checksum.*"), document);
    }

    @Test
    void shouldStartFromALaterStateWhenTheLoadsWereRepeatedAtALimitedRate()
    {
        try (LiveGame live = new LiveGame("1m", false))
        {
            live.join(0, account(7, 4, LARGE_BYTES));
            live.join(1, account(8, 4, LARGE_BYTES));
            live.capture.setEnabled(true);
            live.ticks(60);
        }

        final InstanceReplay replay = replay(1, "x").run();

        assertNull(replay.difference());
        assertTrue(replay.firstTick() > 10 && replay.rerun().states() > 30, "from tick " + replay.firstTick());
        assertEquals(4 * 4, count(GameDocumentLoadedDecoder.TEMPLATE_ID), "two rounds in 60 states");
    }

    @Test
    void shouldNameTheMissingLoadIfNoStateCanBeRestored()
    {
        try (LiveGame live = new LiveGame("1m", false))
        {
            live.join(0, account(7, 1, 10));
            live.capture.setEnabled(true);
            live.ticks(3);
        }

        final String message = assertThrows(CodedException.class, replay(1, "x")::run).getMessage();

        assertTrue(message.contains("M0550") && message.contains("account 7 in seat 0 were loaded in step 2"), message);
    }

    @Test
    void shouldReportALoadThatIsTooLargeForTheRingAndSalvageWhatFollowsItsPlayer()
    {
        try (LiveGame live = new LiveGame("64k", true))
        {
            live.join(0, account(7, 1, 10));
            live.join(1, account(8, 1, LARGE_BYTES));
            live.ticks(2);
            live.runner.leave(1, LeaveReason.LEFT);
            live.ticks(3);
        }

        final String message = assertThrows(CodedException.class, replay(1, "x")::run).getMessage();
        final InstanceReplay salvaged = replay(1, "x").salvage().run();

        assertTrue(message.contains("account 8 in seat 1 were too large for the capture's ring"), message);
        assertNull(salvaged.difference());
        assertEquals(3, salvaged.firstTick());
        assertEquals(2, salvaged.rerun().writesCompared());
    }

    private InstanceReplay replay(final int bonus, final String lastLetter)
    {
        return new InstanceReplay(dir, INSTANCE, List.of(new PayingType(bonus, lastLetter)));
    }

    private int count(final int templateId)
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        int count = 0;
        try (CaptureReader reader = new CaptureReader(dir, false))
        {
            while (reader.next())
            {
                count += reader.direction() == CaptureWay.JOURNAL &&
                    header.wrap(reader.buffer(), reader.offset()).templateId() == templateId ? 1 : 0;
            }
        }
        return count;
    }

    private static Account account(final long id, final int documents, final int bytes)
    {
        return new Account(id, Map.of("coins", 3L), IntStream.range(0, documents)
            .mapToObj((i) -> new Document("saves", "d" + i, 9, new UnsafeBuffer(new byte[bytes]))).toList());
    }

    private record PayingType(int bonus, String lastLetter) implements GameType
    {
        @Override
        public String name()
        {
            return "paying";
        }

        @Override
        public int seatsMax()
        {
            return 2;
        }

        @Override
        public List<DocumentCollection> collections()
        {
            return List.of(DocumentCollection.of("saves", LARGE_BYTES), DocumentCollection.of("bag", 64));
        }

        @Override
        public List<String> readOnlyCollections()
        {
            return List.of("bag");
        }

        @Override
        public Game newGame()
        {
            return new PayingGame(this);
        }
    }

    /** Reads the loaded accounts in each tick, long after the join, and keeps a sum of its outcomes. */
    private static final class PayingGame implements Game
    {
        private final PayingType type;
        private Stage stage;
        private long sum;

        PayingGame(final PayingType type)
        {
            this.type = type;
        }

        @Override
        public void init(final Stage stage)
        {
            this.stage = stage;
        }

        @Override
        public void tick(final long tick)
        {
            IntStream.range(0, 2).mapToObj(stage::account).filter(Objects::nonNull)
                .flatMap((it) -> it.documents("bag").stream())
                .forEach((it) -> sum = 31 * sum + it.version() + it.contents().capacity());
            IntStream.range(0, 2).mapToObj(stage::player).filter(Objects::nonNull).forEach((player) ->
            {
                final long amount = type.bonus + player.account().balance("coins") +
                    player.account().documents().stream().mapToLong((it) -> it.contents().capacity()).sum();
                stage.write(player, Change.grant("coins", amount, "pay"),
                    Change.store("saves", "last", "a".repeat(300) + type.lastLetter));
            });
        }

        @Override
        public void balanceChanged(final int seat, final BalanceChange change)
        {
            sum += change.balance();
        }

        @Override
        public void written(final int seat, final WriteOutcome outcome)
        {
            sum = 31 * sum + seat + outcome.number() + outcome.accountId() + outcome.cause().ordinal() +
                outcome.version() + outcome.balance("coins");
        }

        @Override
        public int snapshot(final MutableDirectBuffer buffer, final int offset)
        {
            buffer.putLong(offset, sum);
            return Long.BYTES;
        }

        @Override
        public void restore(final DirectBuffer buffer, final int offset, final int length)
        {
            sum = buffer.getLong(offset);
        }
    }

    /** A host that stores every write at once, and captures a state at each tick. */
    private final class LiveGame implements GameListener, AutoCloseable
    {
        private final Capture capture;
        private final CaptureWriter writer;
        private final JournaledGame game;
        private final GameRunner runner;

        LiveGame(final String ring, final boolean isCapturing)
        {
            final CaptureSettings settings = new CaptureSettings(Settings.of(
                null, Map.of("capture.dir", dir.toString(), "capture.diskMin", "0", "capture.ring", ring)));
            capture = Capture.of(settings, new Counters());
            writer = new CaptureWriter(capture, settings, NodeKind.GAME, 1, () -> 1_700_000_000_000L, System.err);
            writer.onStart();
            capture.setEnabled(isCapturing);
            final GameType type = new PayingType(1, "x");
            final GameSetup setup = new GameSetup(type, new AttributeSchema(type), 2, 1, GameParameters.NONE);
            game = new Journal(capture.createRing(), 1).of(INSTANCE, new PreparedGame(setup));
            runner = new GameRunner(setup, game, this);
            runner.init();
        }

        void join(final int seat, final Account account)
        {
            final Player player = new Player(seat + 1, "p" + seat).withAccount(account);
            assertTrue(runner.joinAttempt(seat, player));
            runner.join(seat, player);
        }

        /** In each tick one of two documents of both seats is stored, or in each third tick deleted. */
        void changeBags(final int ticks)
        {
            for (int i = 0; i < ticks; i++)
            {
                final int tick = (int)runner.stage().tick() + 1;
                final String name = "b" + tick % 2;
                final DocumentChange change = new DocumentChange("bag", name,
                    tick % 3 == 0 ? null : new Document("bag", name, 10 + tick, new UnsafeBuffer(new byte[tick])));
                runner.queueDocument(0, change);
                runner.queueDocument(1, change);
                ticks(1);
            }
        }

        void ticks(final int count)
        {
            for (int i = 0; i < count; i++)
            {
                runner.advance(runner.stage().tick() + 1);
                game.advance(runner.stage().tick());
                runner.deliverOutcomes();
                runner.runTick();
                assertTrue(game.recordSnapshot(runner));
                writer.doWork();
            }
        }

        @Override
        public void onWrite(final GameWrite write)
        {
            game.recordWrite(write, WriteOutcome.Cause.NONE);
            runner.queueOutcome(new WriteOutcome(
                write.number(), write.accountId(), WriteOutcome.Cause.NONE, 11, Map.of("coins", write.number())));
        }

        @Override
        public void onWriteRefused(final GameWrite write, final WriteOutcome.Cause cause)
        {
            game.recordWrite(write, cause);
        }

        @Override
        public void onFailed(final Throwable thrown)
        {
            throw new AssertionError(thrown);
        }

        @Override
        public void close()
        {
            writer.onClose();
        }

        @Override
        public void onEventSent(final int seat, final DirectBuffer payload, final int offset, final int length)
        {
        }

        @Override
        public void onStateSent(
            final int seat, final int key, final DirectBuffer payload, final int offset, final int length)
        {
        }

        @Override
        public void onSeatReleased(final int seat)
        {
        }

        @Override
        public void onEnded()
        {
        }

        @Override
        public void onSeatVacated(final int seat)
        {
        }
    }
}
