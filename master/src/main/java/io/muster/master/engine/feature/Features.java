package io.muster.master.engine.feature;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;
import io.muster.master.engine.directory.Node;
import org.agrona.DirectBuffer;

import java.util.stream.Stream;

/** Passes each notification to all features of an engine, in their fixed order. */
public final class Features implements SeatFeature
{
    private Feature[] features;
    private SeatFeature[] seatFeatures;

    /**
     * Sets the features, once. The handlers that notify exist before the features, which use those handlers.
     *
     * @param inOrder the order determines the order of events, and is therefore part of the digest.
     */
    public void set(final Feature... inOrder)
    {
        if (features != null)
        {
            throw new IllegalStateException("the features are set already");
        }
        features = inOrder.clone();
        seatFeatures = Stream.of(inOrder).filter(SeatFeature.class::isInstance).toArray(SeatFeature[]::new);
    }

    @Override
    public void tick()
    {
        for (final Feature feature : features)
        {
            feature.tick();
        }
    }

    @Override
    public void onLevelRaised(final int levelBefore)
    {
        for (final Feature feature : features)
        {
            feature.onLevelRaised(levelBefore);
        }
    }

    @Override
    public void onNodeRegistered(final Node node)
    {
        for (final Feature feature : features)
        {
            feature.onNodeRegistered(node);
        }
    }

    @Override
    public void onNodeLost(final Node node)
    {
        for (final Feature feature : features)
        {
            feature.onNodeLost(node);
        }
    }

    @Override
    public void onDrainChanged(final Node node)
    {
        for (final Feature feature : features)
        {
            feature.onDrainChanged(node);
        }
    }

    @Override
    public void onUserAttached(final int user, final Node session)
    {
        for (final Feature feature : features)
        {
            feature.onUserAttached(user, session);
        }
    }

    @Override
    public void onUserEntered(final int user)
    {
        for (final Feature feature : features)
        {
            feature.onUserEntered(user);
        }
    }

    @Override
    public void onVisitorLoggedIn(final int user)
    {
        for (final Feature feature : features)
        {
            feature.onVisitorLoggedIn(user);
        }
    }

    @Override
    public void onAccountLoggedIn(final int user)
    {
        for (final Feature feature : features)
        {
            feature.onAccountLoggedIn(user);
        }
    }

    @Override
    public void onAccountLoggedInAgain(final int user)
    {
        for (final Feature feature : features)
        {
            feature.onAccountLoggedInAgain(user);
        }
    }

    @Override
    public void onAccountDeleted(final long accountId)
    {
        for (final Feature feature : features)
        {
            feature.onAccountDeleted(accountId);
        }
    }

    @Override
    public void onBanSet(final long accountId, final boolean isBanned)
    {
        for (final Feature feature : features)
        {
            feature.onBanSet(accountId, isBanned);
        }
    }

    @Override
    public void onBanChanged(final long accountId, final boolean isBanned)
    {
        for (final Feature feature : features)
        {
            feature.onBanChanged(accountId, isBanned);
        }
    }

    @Override
    public boolean needsBanOf(final long accountId)
    {
        boolean isNeeded = false;
        for (final Feature feature : features)
        {
            isNeeded = isNeeded || feature.needsBanOf(accountId);
        }

        return isNeeded;
    }

    @Override
    public boolean needsBlocksOf(final long accountId)
    {
        boolean isNeeded = false;
        for (final Feature feature : features)
        {
            isNeeded = isNeeded || feature.needsBlocksOf(accountId);
        }

        return isNeeded;
    }

    @Override
    public void onUserResumed(final int user)
    {
        for (final Feature feature : features)
        {
            feature.onUserResumed(user);
        }
    }

    @Override
    public void onUserRenamed(final int user)
    {
        for (final Feature feature : features)
        {
            feature.onUserRenamed(user);
        }
    }

    @Override
    public void onUserDetached(final int user)
    {
        for (final Feature feature : features)
        {
            feature.onUserDetached(user);
        }
    }

    @Override
    public void onUserLapsed(final int user)
    {
        for (final Feature feature : features)
        {
            feature.onUserLapsed(user);
        }
    }

    @Override
    public void onUserRemoved(final int user)
    {
        for (final Feature feature : features)
        {
            feature.onUserRemoved(user);
        }
    }

    @Override
    public void onSeated(final int user)
    {
        for (final SeatFeature feature : seatFeatures)
        {
            feature.onSeated(user);
        }
    }

    @Override
    public void onSeatGranted(final int user)
    {
        for (final SeatFeature feature : seatFeatures)
        {
            feature.onSeatGranted(user);
        }
    }

    @Override
    public void onPartyRefused(final long partyId, final long userId, final RefusalCode code)
    {
        for (final Feature feature : features)
        {
            feature.onPartyRefused(partyId, userId, code);
        }
    }

    @Override
    public void onSeatRefused(
        final int user, final int instance, final SeatReason reason, final RefusalCode code, final DirectBuffer text)
    {
        for (final Feature feature : features)
        {
            feature.onSeatRefused(user, instance, reason, code, text);
        }
    }

    @Override
    public void onUnseated(final int user, final int instance)
    {
        for (final SeatFeature feature : seatFeatures)
        {
            feature.onUnseated(user, instance);
        }
    }

    @Override
    public void onBlocked(final long accountId, final long blockedId)
    {
        for (final Feature feature : features)
        {
            feature.onBlocked(accountId, blockedId);
        }
    }

    @Override
    public void onStatusChanged(final int user)
    {
        for (final Feature feature : features)
        {
            feature.onStatusChanged(user);
        }
    }

    @Override
    public void onAdmissionChanged(final int instance)
    {
        for (final Feature feature : features)
        {
            feature.onAdmissionChanged(instance);
        }
    }

    @Override
    public void onInstanceCrashed(final int instance)
    {
        for (final Feature feature : features)
        {
            feature.onInstanceCrashed(instance);
        }
    }

    @Override
    public void onInstanceClosed(final int instance)
    {
        for (final Feature feature : features)
        {
            feature.onInstanceClosed(instance);
        }
    }
}
