package io.muster.failover.simulation.asset;

import io.muster.failover.simulation.runtime.InvariantViolation;
import io.muster.game.BalanceChange;
import io.muster.game.Player;
import io.muster.game.WriteOutcome;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A game with a standby that grants and spends ore, and adds up all changes. Its sums must equal each balance that it
 * is told, so a change that is lost, repeated or late breaks the invariant.
 */
final class MarketGame extends TradingGame
{
    static final String NAME = "market";

    /** Coins come from the late writes of other games. */
    private static final List<String> ASSETS = List.of(AssetFeature.ORE, AssetFeature.SWORD, "coins");
    private static final int WRITE = ASSETS.size();
    private static final int WRITE_DELTA = WRITE + 1;
    private static final int FIELDS = WRITE_DELTA + 1;
    private static final int SEATS_BYTES = SEATS * FIELDS * Long.BYTES;

    /** The writes end by the game's own time, since a standby must make the same writes. */
    private static final int WRITING_TICKS = 50;

    /** By seat: the sum of each asset, and the number and the ore of the one write without an outcome. */
    private final long[][] seats = new long[SEATS][FIELDS];

    MarketGame(final AssetFeature feature)
    {
        super(feature);
    }

    @Override
    public void join(final int seat, final Player player)
    {
        super.join(seat, player);
        Arrays.setAll(seats[seat], (i) -> i < ASSETS.size() ? player.account().balance(ASSETS.get(i)) : 0);
    }

    @Override
    void trade(final int seat, final Player player)
    {
        final long[] sums = seats[seat];
        if (IntStream.range(0, WRITE)
            .anyMatch((i) -> sums[i] != feature.amountOf(player.accountId(), ASSETS.get(i))))
        {
            feature.staleMs = feature.world.nowMs();
        }
        if (sums[WRITE] == 0 && stage.tick() <= WRITING_TICKS && stage.random().nextInt(4) == 0)
        {
            final int amount = 1 + stage.random().nextInt(80);
            sums[WRITE_DELTA] = stage.random().nextInt(2) == 0 ? amount : -amount;
            sums[WRITE] = sums[WRITE_DELTA] > 0 ? stage.grant(player, AssetFeature.ORE, amount, "mined") :
                stage.spend(player, AssetFeature.ORE, amount, "smelted");
        }
    }

    @Override
    public void written(final int seat, final WriteOutcome outcome)
    {
        if (seat != NO_SEAT && seats[seat][WRITE] == outcome.number())
        {
            final long[] sums = seats[seat];
            sums[WRITE] = 0;
            sums[0] += outcome.isStored() ? sums[WRITE_DELTA] : 0;
            if (outcome.result() == WriteOutcome.Result.UNKNOWN)
            {
                sums[0] = outcome.balance(AssetFeature.ORE);
            }
            check(sums[0] == outcome.balances().getOrDefault(AssetFeature.ORE, sums[0]), sums[0], outcome);
        }
    }

    @Override
    public void balanceChanged(final int seat, final BalanceChange change)
    {
        feature.told.computeIfAbsent(stage.player(seat).accountId(), (id) -> new LinkedHashSet<>()).add(change);
        final long[] sums = seats[seat];
        final int asset = ASSETS.indexOf(change.asset());
        if (asset >= 0)
        {
            // The outcome of a repeated write has the present balances, and so follows the changes since the write.
            final long unconfirmed = asset == 0 && sums[WRITE] != 0 ? sums[WRITE_DELTA] : 0;
            sums[asset] += change.delta();
            check(change.balance() == sums[asset] || change.balance() == sums[asset] + unconfirmed,
                sums[asset], change);
        }
    }

    private void check(final boolean holds, final long sum, final Object notice)
    {
        InvariantViolation.check(holds, AssetFeature.INVARIANT, "a game has counted " + sum + " with " + notice);
    }

    @Override
    public int snapshot(final MutableDirectBuffer buffer, final int offset)
    {
        for (int i = 0; i < SEATS * FIELDS; i++)
        {
            buffer.putLong(offset + i * Long.BYTES, seats[i / FIELDS][i % FIELDS]);
        }
        return SEATS_BYTES + inner.snapshot(buffer, offset + SEATS_BYTES);
    }

    @Override
    public void restore(final DirectBuffer buffer, final int offset, final int length)
    {
        for (int i = 0; i < SEATS * FIELDS; i++)
        {
            seats[i / FIELDS][i % FIELDS] = buffer.getLong(offset + i * Long.BYTES);
        }
        inner.restore(buffer, offset + SEATS_BYTES, length - SEATS_BYTES);
    }
}
