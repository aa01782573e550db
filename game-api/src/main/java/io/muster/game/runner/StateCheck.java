package io.muster.game.runner;

import io.muster.game.Game;
import io.muster.game.GameType;
import org.agrona.ExpandableArrayBuffer;

/** Finds what players or snapshots would not get of a game's state, before a restart or a release shows it. */
public final class StateCheck
{
    /** No node copies or saves a longer snapshot. */
    public static final int SNAPSHOT_BYTES_MAX = 4 << 20;

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final GameRunner runner;

    /** A game type that knows what its games could not write. Each result is a sentence with the field, or null. */
    public interface Losses
    {
        /** Returns the first value that the last snapshot has not kept. */
        String lossOf(Game game);

        /** Returns the first value that players have got cut since the last call. */
        String takeCut(Game game);
    }

    public StateCheck(final GameRunner runner)
    {
        this.runner = runner;
    }

    /** Returns the value that a restore of a game's last snapshot would change, or null. */
    public static String lossOf(final GameRunner runner)
    {
        return runner.setup().type() instanceof final Losses type ? type.lossOf(runner.authored()) : null;
    }

    /** Returns what the author must correct, or null. For rehearsals and {@code dev}, since it may take a snapshot. */
    public String flaw()
    {
        final GameType type = runner.setup().type();
        final String cut = type instanceof final Losses losses ? losses.takeCut(runner.authored()) : null;
        if (cut != null || !runner.isRunning())
        {
            return cut;
        }

        if (type instanceof Losses && !type.isDurable())
        {
            snapshot();
            return lossOf(runner);
        }
        return type.isDurable() ? obstacleToDurability() : null;
    }

    /** Takes a snapshot. Returns the reason for which the game could not resume from it, or null. */
    public String obstacleToDurability()
    {
        final int length = snapshot();
        final String cause = runner.snapshotFailure() != null ? "its snapshot throws " + runner.snapshotFailure() :
            length < 0 || length > buffer.capacity() ? "it has no snapshot" :
            length > SNAPSHOT_BYTES_MAX ? "its snapshot has more than 4 MiB" : lossOf(runner);
        return cause == null ? null : "the durable game " + runner.setup().type().name() + " cannot be saved: " + cause;
    }

    private int snapshot()
    {
        return GameLogs.muted(() -> runner.snapshot(buffer, 0));
    }
}
