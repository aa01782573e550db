package io.muster.game.typed;

import io.muster.game.Player;
import io.muster.game.Stage;
import io.muster.game.typed.wire.RunReader;
import io.muster.game.typed.wire.RunWriter;

import java.util.Arrays;

/**
 * The teams and the points of view that decide what players and spectators see. A snapshot keeps them.
 * <p>
 * What the game sets for a taken seat ends when that player leaves. The seat then has what the game has set for it
 * while it was free, such as a fixed camera from {@code start}.
 */
public final class Viewers
{
    /** The values of a seat. A team is plus one, and 0 stands for the team of the player. */
    private static final int X = 0;
    private static final int Y = 1;
    private static final int TEAM = 2;
    private static final int VALUES = 3;

    final LeftSecrets secrets;

    private final Stage stage;
    private final boolean forgetsPlayers;

    /** By seat, the player that the values are about. */
    private final Player[] players;

    /** By seat, x and y. */
    private final int[] points;

    /** By seat the team; then by seat the values of the free seat; then x, y and the followed seat of spectators. */
    private final int[] others;
    private final int spectatorsAt;

    Viewers(final Stage stage, final boolean forgetsPlayers)
    {
        this.stage = stage;
        this.forgetsPlayers = forgetsPlayers;
        secrets = new LeftSecrets(stage.seatsMax());
        players = new Player[stage.seatsMax()];
        points = new int[2 * players.length];
        spectatorsAt = (1 + VALUES) * players.length;
        others = new int[spectatorsAt + VALUES];
    }

    /**
     * Sets the team of a seat for {@code @SeenBy(TEAM)}, in place of {@link Player#team}.
     *
     * @param team from 1, or 0 for none.
     * @throws IllegalArgumentException when there is no such seat, or the team is negative.
     */
    public void setTeam(final int seat, final int team)
    {
        if (team < 0 || team == Integer.MAX_VALUE)
        {
            throw new IllegalArgumentException("a team is a number from 1, or 0 for none; not " + team);
        }

        notice(seat);
        others[seat] = team + 1;
        keepIfFree(seat, TEAM, team + 1);
    }

    /** Returns the team that {@link #setTeam} has set, or else that of the player; 0 for none or for no such seat. */
    public int teamOf(final int seat)
    {
        if (seat < 0 || seat >= players.length)
        {
            return 0;
        }

        notice(seat);
        return others[seat] > 0 ? others[seat] - 1 : players[seat] == null ? 0 : players[seat].team();
    }

    /**
     * Shows the player of a seat the secrets that earlier players have left there, as a substitute needs. Otherwise
     * each such field is hidden until the game changes it. Call this in {@code join}, or later.
     *
     * @throws IllegalArgumentException when there is no such seat.
     */
    public void inheritSecrets(final int seat)
    {
        notice(seat);
        secrets.inherit(seat);
    }

    /** Sets the point of view of all spectators, for {@link Rules.Spectators#NEAR}. It is 0, 0 at first. */
    public void spectatorsLookAt(final int x, final int y)
    {
        others[spectatorsAt + X] = x;
        others[spectatorsAt + Y] = y;
    }

    /**
     * Shows all spectators what a seat sees, <b>with its secrets</b>.
     *
     * @param seat -1 to end that.
     * @throws IllegalArgumentException when there is no such seat.
     */
    public void spectatorsFollow(final int seat)
    {
        if (seat != Views.SPECTATOR)
        {
            notice(seat);
        }

        others[spectatorsAt + TEAM] = seat + 1;
    }

    int followedSeat()
    {
        if (others[spectatorsAt + TEAM] > 0)
        {
            notice(others[spectatorsAt + TEAM] - 1);
        }

        return others[spectatorsAt + TEAM] - 1;
    }

    void lookAt(final int seat, final int x, final int y)
    {
        notice(seat);
        points[2 * seat + X] = x;
        points[2 * seat + Y] = y;
        keepIfFree(seat, X, x);
        keepIfFree(seat, Y, y);
    }

    int xOf(final int seat)
    {
        return pointOf(seat, X);
    }

    int yOf(final int seat)
    {
        return pointOf(seat, Y);
    }

    private int pointOf(final int seat, final int axis)
    {
        if (seat == Views.SPECTATOR)
        {
            return others[spectatorsAt + axis];
        }

        notice(seat);
        return points[2 * seat + axis];
    }

    private void keepIfFree(final int seat, final int which, final int value)
    {
        if (players[seat] == null && forgetsPlayers)
        {
            others[freeAt(seat) + which] = value;
        }
    }

    /** Forgets a player that has left. Each access does so first, so the moment of this call makes no difference. */
    private void notice(final int seat)
    {
        final Player player = stage.player(seat);
        if (players[seat] != player && players[seat] != null && forgetsPlayers)
        {
            points[2 * seat + X] = others[freeAt(seat) + X];
            points[2 * seat + Y] = others[freeAt(seat) + Y];
            others[seat] = others[freeAt(seat) + TEAM];
            others[spectatorsAt + TEAM] = others[spectatorsAt + TEAM] == seat + 1 ? 0 : others[spectatorsAt + TEAM];
        }

        players[seat] = player;
    }

    private int freeAt(final int seat)
    {
        return players.length + VALUES * seat;
    }

    /** Notices each player that has come or left. */
    void noticeAll()
    {
        for (int seat = 0; seat < players.length; seat++)
        {
            notice(seat);
        }
    }

    void writePoints(final RunWriter writer)
    {
        noticeAll();
        writer.putEnded(points);
    }

    void readPoints(final RunReader reader)
    {
        Arrays.setAll(players, stage::player);
        Arrays.fill(others, 0);
        reader.getEnded(points);
    }

    /** True if there is more than the points, which are all that a snapshot of 25af58f2 has. */
    boolean hasOthers()
    {
        int bits = 0;
        for (final int value : others)
        {
            bits |= value;
        }

        return bits != 0;
    }

    void writeOthers(final RunWriter writer)
    {
        writer.putEnded(others);
    }

    void readOthers(final RunReader reader)
    {
        reader.getEnded(others);
    }
}
