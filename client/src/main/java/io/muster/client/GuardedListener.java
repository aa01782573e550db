package io.muster.client;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;

import java.util.Set;

/** Calls the listener of a player, and passes its exceptions to {@link CallbackFailures}. */
final class GuardedListener
{
    private final PlayerListener listener;
    private final CallbackFailures failures;

    GuardedListener(final PlayerListener listener, final CallbackFailures failures)
    {
        this.listener = listener;
        this.failures = failures;
    }

    void onWelcome(final Player player, final boolean resumed)
    {
        failures.run(() -> listener.onWelcome(player, resumed));
    }

    void onDisconnected(final Player player, final RefusalCode code, final String sentence)
    {
        failures.run(() -> listener.onDisconnected(player, code, sentence));
    }

    void onServerFull(final Player player)
    {
        failures.run(() -> listener.onServerFull(player));
    }

    void onUserReplaced(final Player player, final RefusalCode code, final String sentence)
    {
        failures.run(() -> listener.onUserReplaced(player, code, sentence));
    }

    void onClosed(final Player player, final RefusalCode code, final String sentence)
    {
        failures.run(() -> listener.onClosed(player, new Refusal(code, sentence)));
    }

    void onSeatGranted(final Player player, final long requestSeq)
    {
        failures.run(() -> listener.onSeatGranted(player, requestSeq));
    }

    void onSeatClosed(
        final Player player, final long requestSeq, final long instanceId, final SeatReason reason, final String text)
    {
        failures.run(() -> listener.onSeatClosed(player, requestSeq, instanceId, reason, text));
    }

    void onTravelFailed(final Player player, final Refusal cause, final long userId)
    {
        failures.run(() -> listener.onTravelFailed(player, cause, userId));
    }

    void onRequestRefused(final Player player, final long requestSeq, final RefusalCode code, final String sentence)
    {
        failures.run(() -> listener.onRequestRefused(player, requestSeq, new Refusal(code, sentence)));
    }

    void onQueryRefused(final Player player, final long queryId, final RefusalCode code, final String sentence)
    {
        failures.run(() -> listener.onQueryRefused(player, queryId, code, sentence));
    }

    void onFrameRefused(final Player player, final RefusalCode code, final String sentence)
    {
        failures.run(() -> listener.onFrameRefused(player, new Refusal(code, sentence)));
    }

    void onDescribed(final Player player, final long queryId, final UserDescription user)
    {
        failures.run(() -> listener.onDescribed(player, queryId, user));
    }

    void onOutages(final Player player, final Set<Outage> outages)
    {
        failures.run(() -> listener.onOutages(player, outages));
    }

    void onAttached(final Player player)
    {
        failures.run(() -> listener.onAttached(player));
    }

    void onResync(final Player player)
    {
        failures.run(() -> listener.onResync(player));
    }

    /** Uses no lambda, since an output must allocate nothing. */
    void onOutput(final Player player, final Output output)
    {
        try
        {
            listener.onOutput(player, output);
        }
        catch (final Throwable failure)
        {
            failures.add(failure);
        }
    }

    void onState(final Player player, final int key, final Output state)
    {
        try
        {
            listener.onState(player, key, state);
        }
        catch (final Throwable failure)
        {
            failures.add(failure);
        }
    }
}
