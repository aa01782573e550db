package io.muster.node.play;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.exceptions.RegistrationException;
import io.muster.codecs.StreamIds;
import io.muster.node.NodeSettings;
import org.agrona.CloseHelper;

import java.util.concurrent.TimeUnit;

/**
 * The publication to one node. The media driver adds it asynchronously; a failed attempt is repeated after a second.
 */
final class PeerPublication implements AutoCloseable
{
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    final String endpoint;
    /** {@code null} until the media driver has added the publication. */
    ExclusivePublication publication;

    private final Aeron aeron;
    private final String channel;
    private long registrationId;
    private long failedNs;

    PeerPublication(final NodeSettings settings, final Aeron aeron, final String endpoint)
    {
        this.aeron = aeron;
        this.endpoint = endpoint;
        channel = "aeron:udp?endpoint=" + endpoint + "|mtu=" + settings.mtuBytes + "|term-length=" + settings.termBytes;
        begin();
    }

    boolean isConnected()
    {
        if (registrationId == Aeron.NULL_VALUE)
        {
            if (aeron.context().nanoClock().nanoTime() - failedNs >= RETRY_NS)
            {
                begin();
            }
            return false;
        }

        try
        {
            publication = aeron.getExclusivePublication(registrationId);
        }
        catch (final RegistrationException ex)
        {
            // The host name cannot be resolved yet, for example. The driver's error log contains the reason.
            registrationId = Aeron.NULL_VALUE;
            failedNs = aeron.context().nanoClock().nanoTime();
        }
        return publication != null;
    }

    @Override
    public void close()
    {
        if (publication != null)
        {
            CloseHelper.quietClose(publication);
        }
        else if (registrationId != Aeron.NULL_VALUE)
        {
            aeron.asyncRemovePublication(registrationId);
        }
    }

    private void begin()
    {
        registrationId = aeron.asyncAddExclusivePublication(channel, StreamIds.PLAY);
    }
}
