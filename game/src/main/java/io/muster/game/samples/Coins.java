package io.muster.game.samples;

import io.muster.game.BalanceChange;
import io.muster.game.Game;
import io.muster.game.Player;
import io.muster.game.Stage;
import io.muster.game.WriteOutcome;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;

/**
 * The currency of the sample games. A player with an account receives its stored balance as a state in ASCII digits:
 * when it joins, and after each change that is stored while the game runs. A visitor earns and receives nothing.
 */
public final class Coins
{
    /** The name of the balance. */
    public static final String ASSET = "coins";

    /** The key of the state with the balance. */
    public static final int STATE_KEY = 0;

    private Coins()
    {
    }

    static void onJoin(final Stage stage, final int seat, final Player player)
    {
        if (player.hasAccount())
        {
            show(stage, seat, player.account().balance(ASSET));
        }
    }

    static void grant(final Stage stage, final int seat, final long amount, final String reason)
    {
        if (stage.player(seat).hasAccount())
        {
            stage.grant(stage.player(seat), ASSET, amount, reason);
        }
    }

    static void onWritten(final Stage stage, final int seat, final WriteOutcome outcome)
    {
        if (seat != Game.NO_SEAT && outcome.isStored())
        {
            show(stage, seat, outcome.balance(ASSET));
        }
    }

    static void onChanged(final Stage stage, final int seat, final BalanceChange change)
    {
        if (change.asset().equals(ASSET))
        {
            show(stage, seat, change.balance());
        }
    }

    private static void show(final Stage stage, final int seat, final long balance)
    {
        final byte[] digits = Long.toString(balance).getBytes(StandardCharsets.US_ASCII);
        stage.sendState(seat, STATE_KEY, new UnsafeBuffer(digits), 0, digits.length);
    }
}
