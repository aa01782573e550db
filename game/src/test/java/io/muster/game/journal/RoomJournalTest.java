package io.muster.game.journal;

import io.muster.codecs.Keyword;
import io.muster.codecs.NodeKind;
import io.muster.codecs.match.PlayerAttributes;
import io.muster.game.Account;
import io.muster.game.AttributeSchema;
import io.muster.game.Game;
import io.muster.game.GameEvent;
import io.muster.game.GameParameters;
import io.muster.game.GameRandom;
import io.muster.game.GameType;
import io.muster.game.LeaveReason;
import io.muster.game.Origin;
import io.muster.game.Player;
import io.muster.game.Stage;
import io.muster.game.TicketAttributes;
import io.muster.game.runner.GameListener;
import io.muster.game.runner.GameRunner;
import io.muster.game.runner.GameSetup;
import io.muster.game.runner.PreparedGame;
import io.muster.game.typed.processor.RulesCompiler;
import io.muster.node.capture.Capture;
import io.muster.node.capture.CaptureReader;
import io.muster.node.capture.CaptureSettings;
import io.muster.node.capture.CaptureWriter;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.spi.ToolProvider;

import static io.muster.codecs.frame.MusterFrames.FRAMES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Records a game that uses its room, spectators, tickets, results, scores and events, and replays other versions. */
class RoomJournalTest
{
    private static final TicketAttributes TICKET = TicketAttributes.NONE.with("role", "tank").with("skill", 1500)
        .with("maps", List.of("pier", "dune")).with("votes", Map.of("pier", 2.0, "dune", 0.5));

    private final List<DirectBuffer> steps = new ArrayList<>();

    @BeforeEach
    void record(@TempDir final Path dir)
    {
        record(dir, RoomJournalTest::play);
    }

    private void record(final Path dir, final Consumer<Journal> game)
    {
        steps.clear();
        final CaptureSettings settings =
            new CaptureSettings(Settings.of(null, Map.of("capture.dir", dir.toString(), "capture.diskMin", "0")));
        final Capture capture = Capture.of(settings, new Counters());
        final CaptureWriter writer = new CaptureWriter(capture, settings, NodeKind.GAME, 1, () -> 1L, System.err);
        game.accept(new Journal(capture.createRing(), 1));
        writer.doWork();
        writer.onClose();
        try (CaptureReader reader = new CaptureReader(dir, false))
        {
            while (reader.next())
            {
                final UnsafeBuffer step = new UnsafeBuffer(new byte[reader.length()]);
                step.putBytes(0, reader.buffer(), reader.offset(), reader.length());
                assertTrue(FRAMES.isWhole(step, 0, step.capacity()));
                steps.add(step);
            }
        }
    }

    @Test
    void shouldReplayFromTheStartAndFromEveryState()
    {
        final List<Long> statesCompared = new ArrayList<>();
        for (int first = 0; first < steps.size(); first++)
        {
            final JournalReplay replay = replay(new Cup(UnaryOperator.identity(), 2), first);
            assertNull(replay.difference(), "from step " + first);
            statesCompared.add(replay.states());
        }
        assertEquals(List.of(3L, 2L, 1L, 0L), statesCompared.stream().distinct().toList());
    }

    /** A standby starts from a state in the same way. The game is compiled here, to keep it off the class path. */
    @Test
    void shouldReplayATypedGameOfLevelSixThatReleasesASeatInAnInput(@TempDir final Path dir) throws Exception
    {
        assertEquals(0, ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, "-implicit:none",
            "-processor", RulesCompiler.class.getName(), "-cp", System.getProperty("java.class.path"),
            "-d", dir.toString(), Path.of(getClass().getResource("/Bouncer.java").toURI()).toString()));
        try (URLClassLoader loader = new URLClassLoader(new URL[]{ dir.toUri().toURL() }))
        {
            final GameType type = (GameType)loader.loadClass("BouncerType").getConstructor().newInstance();
            record(dir.resolve("capture"), (journal) -> playBouncer(type, journal));

            assertEquals(3, replay(type, 0).states());
            for (int first = 0; first < steps.size(); first++)
            {
                assertNull(replay(type, first).difference(), "from step " + first);
            }
        }
    }

    private static void playBouncer(final GameType type, final Journal journal)
    {
        final PreparedGame prepared =
            new PreparedGame(new GameSetup(type, new AttributeSchema(type), 2, 1, GameParameters.NONE));
        final JournaledGame game = journal.of(7, prepared);
        final GameRunner runner = new GameRunner(prepared.setup(), game, new Recorder(game));
        runner.stage().random().useKey(new UnsafeBuffer(new byte[GameRandom.KEY_BYTES]));
        runner.init();
        List.of(0, 1, 3).forEach((place) -> admit(runner, place, new Player(10 + place, "p" + place)));
        for (int tick = 1; tick <= 3; tick++)
        {
            runner.advance(tick);
            game.advance(tick);
            runner.input(0, new UnsafeBuffer(new byte[]{ (byte)(tick == 2 ? 1 : 0), 0, 0 }), 0, 3);
            runner.runTick();
            runner.applyEffects();
            assertTrue(game.recordSnapshot(runner));
        }
    }

    @Test
    void shouldNameEachChangeOfTheGame()
    {
        assertDiffers("Members only", "No", "live: a refusal with \"Members only\", replay: a refusal with \"No\"");
        assertDiffers("Idle", "", "live: the release of seat 0 with \"Idle\", replay: the release of seat 0");
        assertDiffers("hello", "hi", "live: an event of 5 bytes to spectator 1, replay: an event of 2 bytes to " +
            "spectator 1");
        assertDiffers("2", "3", "live: the result [user 10: 2], replay: the result [user 10: 3]");
        assertDiffers("true", "false", "room, live: locked and unlisted, replay: open and unlisted");
        assertDiffers("final", "semi", "label, byte 0, live: 66, replay: 73");
    }

    @Test
    void shouldNameAChangedScoreAndAChangedRecordedEvent()
    {
        assertDiffers("93", "94",
            "live: the score 93/4 on laps for account 6, replay: the score 94/4 on laps for account 6");
        assertDiffers("dragon", "troll", "live: the recorded event kill of user 10 {\"boss\":\"dragon\"}, " +
            "replay: the recorded event kill of user 10 {\"boss\":\"troll\"}");
    }

    @Test
    void shouldNameAGameThatAllowsTooFewSpectatorsNow()
    {
        assertEquals("the instance had spectator 1, but this version of the game cup allows 1 spectators",
            assertThrows(JournalException.class, () -> replay(new Cup(UnaryOperator.identity(), 1), 0)).getMessage());
    }

    @Test
    void shouldGiveTheGameTheAttributesOfATicketButNeitherLatenciesNorBlockedPlayers()
    {
        final DirectBuffer ticket = new PlayerAttributes().string("role", "tank").number("skill", 1500)
            .strings("maps", List.of("pier", "dune")).numbers("votes", Map.of("pier", 2.0, "dune", 0.5))
            .latency("eu", 20).block("7").encode();

        assertEquals(TICKET, MessageConverter.withTicket(new Player(1, "ann"), ticket).ticket());
    }

    private void assertDiffers(final String live, final String replayed, final String expected)
    {
        assertEquals(expected, replay(new Cup((it) -> it.equals(live) ? replayed : it, 2), 0).difference().what());
    }

    private JournalReplay replay(final GameType type, final int first)
    {
        final JournalReplay replay = new JournalReplay(List.of(type));
        steps.stream().skip(first).forEach((step) -> replay.replay(step, 0));
        return replay;
    }

    private static void play(final Journal journal)
    {
        final GameType type = new Cup(UnaryOperator.identity(), 2);
        final PreparedGame prepared = new PreparedGame(new GameSetup(
            type, new AttributeSchema(type), 2, 1, GameParameters.NONE, new Origin(77, "duel", "k7mq2x", true, "")));
        final JournaledGame game = journal.of(7, prepared);
        final GameRunner runner = new GameRunner(prepared.setup(), game, new Recorder(game));
        runner.init();
        assertFalse(runner.joinAttempt(1, new Player(9, "stranger")));
        admit(runner, 0, new Player(10, "ann").withTicket(TICKET).withAccount(new Account(6)));
        admit(runner, 3, new Player(11, "cid").withAccount(new Account(5)));
        for (int tick = 1; tick <= 3; tick++)
        {
            runner.advance(tick);
            game.advance(tick);
            runner.runTick();
            runner.applyEffects();
            assertTrue(game.recordSnapshot(runner));
            if (tick == 2)
            {
                runner.leave(3, LeaveReason.LEFT);
            }
        }
        assertNull(runner.failure());
    }

    private static void admit(final GameRunner runner, final int place, final Player player)
    {
        assertTrue(runner.joinAttempt(place, player));
        runner.join(place, player);
    }

    /** Records the actions of a game, as a game node does. */
    private record Recorder(JournaledGame game) implements GameListener
    {
        @Override
        public void onEventSent(final int seat, final DirectBuffer payload, final int offset, final int length)
        {
            game.recordEvent(seat, payload, offset, length);
        }

        @Override
        public void onStateSent(
            final int seat, final int key, final DirectBuffer payload, final int offset, final int length)
        {
            game.recordState(seat, key, payload, offset, length);
        }

        @Override
        public void onSeatReleased(final int seat)
        {
            onSeatReleased(seat, "");
        }

        @Override
        public void onSeatReleased(final int seat, final String text)
        {
            game.recordRelease(seat, text);
        }

        @Override
        public void onDeclined(final String text)
        {
            game.recordDecline(text);
        }

        @Override
        public void onResult(final long[] userIds, final int[] ranks)
        {
            game.recordResult(userIds, ranks);
        }

        @Override
        public void onScore(final String board, final long accountId, final long value, final int subValue)
        {
            game.recordScore(Keyword.of(board), accountId, value, subValue);
        }

        @Override
        public void onRecorded(final GameEvent event)
        {
            game.recordStreamEvent(event);
        }

        @Override
        public void onEnded()
        {
            game.recordEnd();
        }

        @Override
        public void onSeatVacated(final int seat)
        {
            // The journal has the release.
        }

        @Override
        public void onFailed(final Throwable thrown)
        {
            game.recordFailure(thrown);
        }
    }

    /** A game that is its own type. Each of its constants passes through a function, which stands for a new version. */
    private static final class Cup implements GameType, Game
    {
        private final UnaryOperator<String> version;
        private final int spectatorsMax;
        private Stage stage;

        Cup(final UnaryOperator<String> version, final int spectatorsMax)
        {
            this.version = version;
            this.spectatorsMax = spectatorsMax;
        }

        @Override
        public String name()
        {
            return "cup";
        }

        @Override
        public int seatsMax()
        {
            return 2;
        }

        @Override
        public int spectatorsMax()
        {
            return spectatorsMax;
        }

        @Override
        public Game newGame()
        {
            return new Cup(version, spectatorsMax);
        }

        @Override
        public void init(final Stage newStage)
        {
            stage = newStage;
        }

        @Override
        public boolean joinAttempt(final int seat, final Player player)
        {
            return player.ticket().equals(TICKET) || stage.decline(version.apply("Members only"));
        }

        @Override
        public void spectatorJoined(final int spectator, final Player player)
        {
            final DirectBuffer greeting = bytes(version.apply("hello"));
            stage.sendToSpectator(spectator, greeting, 0, greeting.capacity());
        }

        @Override
        public void tick(final long tick)
        {
            final DirectBuffer known = bytes(stage.matchId() + stage.queue() + stage.room().code() +
                stage.room().isLocked() + stage.room().isUnlisted() + stage.room().label().capacity() +
                stage.player(0).ticket() + (stage.spectator(1) == null ? 0 : stage.spectator(1).accountId()));
            stage.broadcast(known, 0, known.capacity());
            stage.result(Map.of(stage.player(0), Integer.valueOf(version.apply("2"))));
            stage.score(stage.player(0), "laps", Long.parseLong(version.apply("93")), 4);
            stage.record(new GameEvent("kill").by(stage.player(0)).with("boss", version.apply("dragon")));
            stage.room().lock(Boolean.parseBoolean(version.apply("true")));
            stage.room().label(version.apply("final"));
            if (tick == 3)
            {
                stage.releaseSeat(0, version.apply("Idle"));
            }
        }

        @Override
        public int snapshot(final MutableDirectBuffer buffer, final int offset)
        {
            return 0;
        }

        private static DirectBuffer bytes(final String text)
        {
            return new UnsafeBuffer(text.getBytes(StandardCharsets.UTF_8));
        }
    }
}
