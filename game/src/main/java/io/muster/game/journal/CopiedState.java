package io.muster.game.journal;

import io.muster.codecs.GameStateDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.game.AttributeSchema;
import io.muster.game.DocumentChange;
import io.muster.game.GameType;
import io.muster.game.Player;
import io.muster.game.runner.GameRunner;
import io.muster.game.runner.GameSetup;
import io.muster.game.runner.StateCheck;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;

/** A GameState that a primary sends to its standby. Its players have accounts without balances and documents. */
public final class CopiedState
{
    /** Limit of a snapshot. An instance with a longer one gets no standby, and cannot move. */
    public static final int SNAPSHOT_BYTES_MAX = StateCheck.SNAPSHOT_BYTES_MAX;

    private final UnsafeBuffer message;
    private final GameStateDecoder decoder = new GameStateDecoder();
    private final CapturedState state;

    /** Copies a well-formed GameState. */
    public CopiedState(final DirectBuffer buffer, final int offset, final int length)
    {
        message = new UnsafeBuffer(new byte[length]);
        message.putBytes(0, buffer, offset, length);
        decoder.wrapAndApplyHeader(message, 0, new MessageHeaderDecoder());
        state = new CapturedState(decoder, new CapturedAccounts());
    }

    /** Returns the present state of a game. @param snapshot of the game, the whole buffer. */
    public static CopiedState of(
        final long instanceId, final GameRunner runner, final long loadedChecksum, final DirectBuffer snapshot)
    {
        final JournalCursor cursor = new JournalCursor(instanceId, runner.setup(), loadedChecksum);
        cursor.continueWith(runner);
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        return new CopiedState(buffer, 0, new GameStateWriter().write(buffer, 0, cursor, runner, snapshot));
    }

    /** Returns the message, header first, as a whole buffer. */
    public DirectBuffer message()
    {
        return message;
    }

    public String gameType()
    {
        return decoder.gameType();
    }

    public long loadedChecksum()
    {
        return state.loadedChecksum;
    }

    /** Returns the setup of a game that can continue from this state. */
    public GameSetup setupOf(final GameType type, final AttributeSchema schema)
    {
        return new GameSetup(type, schema, state.players.length, 0, state.parameters, state.origin);
    }

    /** Gives the player in a place its loaded account. */
    public void setPlayer(final int place, final Player player)
    {
        if (place < state.players.length)
        {
            state.players[place] = player;
        }
    }

    /** Adds a change of a read-only document that the game has received for a seat. */
    public void addDocument(final int seat, final DocumentChange change)
    {
        state.changedDocuments.computeIfAbsent(seat, (same) -> new ArrayList<>()).add(change);
    }

    /** Starts a new game from this state. Returns false if the game throws. */
    public boolean restore(final GameRunner runner)
    {
        return state.restore(runner, state.snapshot);
    }

    /** Describes the first difference of a game from this state, or returns null. Accounts are not compared. */
    public String differenceOf(final GameRunner runner, final DirectBuffer snapshot)
    {
        for (int seat = 0; seat < state.players.length; seat++)
        {
            final Player player = runner.occupant(seat);
            if (player != null && state.players[seat] != null)
            {
                state.players[seat] = state.players[seat].withAccount(player.account());
            }
        }
        final String difference = new StateVerifier(state, runner).difference(snapshot);
        return difference == null ? null : difference.replace("live:", "primary:").replace("replay:", "standby:");
    }
}
