package io.muster.game.journal;

import io.muster.codecs.GameStateDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.game.GameParameters;
import io.muster.game.Player;
import io.muster.game.AttributeSchema;
import io.muster.game.runner.GameRunner;
import io.muster.game.runner.GameSetup;
import io.muster.game.runner.PreparedGame;
import io.muster.game.samples.Lobby;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

/** Tests that captured states can be written, read, restored and compared. */
class StateVerifierTest
{
    private static final DirectBuffer DATA = new UnsafeBuffer("chess".getBytes(StandardCharsets.UTF_8));

    private final GameStateWriter writer = new GameStateWriter();
    private final ExpandableArrayBuffer message = new ExpandableArrayBuffer();
    private final GameSetup setup = new GameSetup(new Lobby.Type(), new AttributeSchema(new Lobby.Type()), 200, 5,
        GameParameters.NONE.with("language", "de").with("players", 2).withBytes(DATA, 0, 5));
    private final PreparedGame prepared = new PreparedGame(setup);
    private final JournalCursor cursor = new JournalCursor(7, setup, 3);
    private final GameRunner live = liveLobby();

    @Test
    void shouldRestoreEverythingThatWasWritten()
    {
        final CapturedState state = written();
        final GameRunner restored = state.restored(setup.type(), state.snapshot, new OutputVerifier());

        assertNull(new StateVerifier(state, restored).difference(snapshotOf(restored)));
        assertEquals(setup.parameters(), restored.setup().parameters());
        assertEquals(new Player(12, "cid", 4, 2, DATA), restored.stage().player(199));
        assertEquals(live.stage().ticksUntil(200), restored.stage().ticksUntil(200));
        assertEquals(3, state.loadedChecksum);
    }

    @Test
    void shouldReportASeatThatDiffers()
    {
        final CapturedState state = written();
        final GameRunner other = state.restored(setup.type(), state.snapshot, new OutputVerifier());
        other.reconnect(0);

        assertEquals("seat 0, live: ann (disconnected), replay: ann",
            new StateVerifier(state, other).difference(snapshotOf(other)));
    }

    private GameRunner liveLobby()
    {
        prepared.load();
        final GameRunner runner = new GameRunner(setup, prepared.game(), new OutputVerifier());
        runner.init();
        join(runner, 0, new Player(10, "ann", 0, 0, DATA));
        join(runner, 1, new Player(11, "bob", 4, 1, DATA));
        join(runner, 199, new Player(12, "cid", 4, 2, DATA));
        runner.advance(15);
        runner.runTick();
        runner.disconnect(0);
        return runner;
    }

    private void join(final GameRunner runner, final int seat, final Player player)
    {
        cursor.occupy(seat, player);
        runner.join(seat, player);
    }

    private CapturedState written()
    {
        cursor.tick = live.stage().tick();
        final int length = writer.takeSnapshot(live);
        writer.write(message, 0, cursor, live, length);
        final GameStateDecoder decoder =
            new GameStateDecoder().wrapAndApplyHeader(message, 0, new MessageHeaderDecoder());
        final CapturedState state = new CapturedState(decoder, new CapturedAccounts());
        assertEquals(writer.encodedLength(cursor, live, length), decoder.encodedLength());
        return state;
    }

    private static DirectBuffer snapshotOf(final GameRunner runner)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        return new UnsafeBuffer(buffer, 0, runner.snapshot(buffer, 0));
    }
}
