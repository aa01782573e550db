package io.muster.session.asset;

import io.muster.codecs.BalancesChangedEncoder;
import io.muster.codecs.BalancesReportedDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.SeatBalancesStoredDecoder;
import io.muster.codecs.UserEnteredDecoder;
import io.muster.session.feature.Feature;
import io.muster.session.player.NoticePace;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerPublisher;
import io.muster.session.player.Players;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Arrays;
import java.util.BitSet;
import java.util.concurrent.TimeUnit;

/**
 * Sends BalancesChanged to the connections that may have read their balances. A report may be lost with a world node
 * or with the link, so all those connections get a notice after such a loss. Allocates nothing.
 */
public final class BalanceNotices implements Feature
{
    /** A game may write in each tick, and each notice causes a read of the store. */
    private static final long GAME_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final BalancesChangedEncoder changed = new BalancesChangedEncoder();
    private final UnsafeBuffer message =
        new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + BalancesChangedEncoder.BLOCK_LENGTH]);
    private final Players players;
    private final PlayerPublisher publisher;
    private final BitSet readers;
    private final BitSet due;
    private final BitSet dueOfGame;

    /** By slot, the earliest time of the next notice about a write of the game. */
    private final long[] nextOfGameNs;
    private final NoticePace pace;
    private final NoticePace paceOfGames;

    public BalanceNotices(final NanoClock clock, final Players players, final PlayerPublisher publisher)
    {
        this.players = players;
        this.publisher = publisher;
        readers = new BitSet(players.slots());
        due = new BitSet(players.slots());
        dueOfGame = new BitSet(players.slots());
        nextOfGameNs = new long[players.slots()];
        Arrays.fill(nextOfGameNs, clock.nanoTime());
        pace = new NoticePace(clock.nanoTime());
        paceOfGames = new NoticePace(clock.nanoTime());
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

    public void on(final SeatBalancesStoredDecoder packet)
    {
        final Player player = players.byUser(packet.userId());
        if (player != null && readers.get(player.slot()))
        {
            dueOfGame.set(player.slot());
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
        final int slot = player.slot();
        if (due.get(slot) && pace.admits(nowNs))
        {
            send(player);
        }
        if (dueOfGame.get(slot) && nowNs - nextOfGameNs[slot] >= 0 && paceOfGames.admits(nowNs))
        {
            nextOfGameNs[slot] = nowNs + GAME_INTERVAL_NS;
            dueOfGame.set(slot, !trySend(player, BooleanType.TRUE));
        }
    }

    /** Sends a notice now, or as soon as the connection has room. */
    public void send(final Player player)
    {
        due.set(player.slot(), !trySend(player, BooleanType.FALSE));
    }

    private boolean trySend(final Player player, final BooleanType isOfGame)
    {
        changed.wrapAndApplyHeader(message, 0, header).accountId(player.accountId).isOfGame(isOfGame);
        return publisher.trySend(player, message, message.capacity());
    }

    @Override
    public void onClosed(final Player player)
    {
        readers.clear(player.slot());
        due.clear(player.slot());
        dueOfGame.clear(player.slot());
    }
}
