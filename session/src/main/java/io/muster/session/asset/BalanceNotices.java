package io.muster.session.asset;

import io.muster.codecs.BalancesChangedEncoder;
import io.muster.codecs.BalancesReportedDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.UserEnteredDecoder;
import io.muster.session.feature.Feature;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerPublisher;
import io.muster.session.player.Players;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.BitSet;
import java.util.concurrent.TimeUnit;

/**
 * Sends BalancesChanged to the connections that may have read their balances. A report may be lost with a world node
 * or with the link, so all those connections get a notice after such a loss. Allocates nothing.
 */
public final class BalanceNotices implements Feature
{
    /** Each notice causes a read of the store. So after a loss the notices follow at this mean interval. */
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long BURST_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final BalancesChangedEncoder changed = new BalancesChangedEncoder();
    private final UnsafeBuffer message =
        new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + BalancesChangedEncoder.BLOCK_LENGTH]);
    private final Players players;
    private final PlayerPublisher publisher;
    private final BitSet readers;
    private final BitSet due;

    private long pacedNs;

    public BalanceNotices(final NanoClock clock, final Players players, final PlayerPublisher publisher)
    {
        this.players = players;
        this.publisher = publisher;
        readers = new BitSet(players.slots());
        due = new BitSet(players.slots());
        pacedNs = clock.nanoTime();
    }

    /** Notes a call, which this node does not decode. It may be ReadBalances. */
    public void onCall(final Player player)
    {
        readers.set(player.slot(), player.accountId != 0);
    }

    public void on(final BalancesReportedDecoder event)
    {
        final Player player = players.byUser(event.userId());
        if (player != null && readers.get(player.slot()))
        {
            send(player);
        }
    }

    public void onSlotsChanged()
    {
        due.or(readers);
    }

    @Override
    public void onUserEntered(final Player player, final UserEnteredDecoder event)
    {
        due.set(player.slot(), readers.get(player.slot()));
    }

    @Override
    public void sweep(final Player player, final long nowNs)
    {
        if (due.get(player.slot()) && nowNs - pacedNs >= 0)
        {
            pacedNs = nowNs - Math.min(nowNs - pacedNs, BURST_NS) + INTERVAL_NS;
            send(player);
        }
    }

    /** Sends a notice now, or as soon as the connection has room. */
    public void send(final Player player)
    {
        changed.wrapAndApplyHeader(message, 0, header).accountId(player.accountId);
        due.set(player.slot(), !publisher.trySend(player, message, message.capacity()));
    }

    @Override
    public void onClosed(final Player player)
    {
        readers.clear(player.slot());
        due.clear(player.slot());
    }
}
