package io.muster.master.outbound;

import io.aeron.Aeron;
import io.aeron.ChannelUriStringBuilder;
import io.aeron.ExclusivePublication;
import io.aeron.exceptions.RegistrationException;
import io.muster.codecs.StreamIds;
import io.muster.node.peer.Publications;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * This replica's publications to one node: events and query results. Followers keep them open too, so that a new leader
 * can send at once. The service's thread owns them, and no call blocks.
 */
final class NodeChannel implements AutoCloseable
{
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);
    private static final Pattern ENDPOINT = Pattern.compile("[A-Za-z0-9_.:\\[\\]-]{3,255}");

    private final Aeron aeron;
    private final AtomicCounter endpointsRefused;
    private final AsyncPublication events = new AsyncPublication(StreamIds.EVENTS);
    private final AsyncPublication results = new AsyncPublication(StreamIds.QUERY_RESULTS);
    private String endpoint;
    private boolean isQuerying;

    NodeChannel(final Aeron aeron, final AtomicCounter endpointsRefused)
    {
        this.aeron = aeron;
        this.endpointsRefused = endpointsRefused;
    }

    /**
     * Sends to this endpoint from here on.
     *
     * @param mayQuery false if the publication for results can wait for a query. Without a subscriber, it would send
     *                 ten SETUP frames a second for ever.
     */
    void connectTo(final String nextEndpoint, final boolean mayQuery)
    {
        if (!nextEndpoint.equals(endpoint))
        {
            close();
            endpoint = nextEndpoint;
        }
        isQuerying |= mayQuery;
    }

    /** Opens the publications. A failed attempt, for example to a host without an address, is retried each second. */
    void poll(final long nowNs)
    {
        events.poll(nowNs);
        if (isQuerying)
        {
            results.poll(nowNs);
        }
    }

    /** Returns the publication for events, or null while it is not open. */
    EventPublication events()
    {
        return events.publication == null ? null : events;
    }

    /** Returns the publication for query results, or null while it is not open. */
    ExclusivePublication results()
    {
        isQuerying = true;
        return results.publication;
    }

    @Override
    public void close()
    {
        events.close();
        results.close();
        endpoint = null;
        isQuerying = false;
    }

    /** A publication that is opened asynchronously. */
    private final class AsyncPublication implements EventPublication
    {
        private final int streamId;
        private ExclusivePublication publication;
        private long registrationId = Aeron.NULL_VALUE;
        private boolean hasFailed;
        private long failedNs;

        private AsyncPublication(final int streamId)
        {
            this.streamId = streamId;
        }

        @Override
        public boolean hasRoom()
        {
            return publication.availableWindow() > 0;
        }

        @Override
        public int messageBytesMax()
        {
            return publication.maxPayloadLength();
        }

        @Override
        public boolean offer(final DirectBuffer buffer, final int length)
        {
            return Publications.offer(publication, buffer, 0, length);
        }

        private void poll(final long nowNs)
        {
            if (publication != null && publication.isClosed())
            {
                publication = null;
                fail(nowNs);
            }
            if (publication == null && endpoint != null)
            {
                open(nowNs);
            }
        }

        private void open(final long nowNs)
        {
            if (registrationId != Aeron.NULL_VALUE)
            {
                completeOpening(nowNs);
            }
            else if (!hasFailed || nowNs - failedNs > RETRY_NS)
            {
                if (ENDPOINT.matcher(endpoint).matches())
                {
                    registrationId = aeron.asyncAddExclusivePublication(
                        new ChannelUriStringBuilder().media("udp").endpoint(endpoint).build(), streamId);
                }
                else
                {
                    fail(nowNs);
                }
            }
        }

        private void completeOpening(final long nowNs)
        {
            try
            {
                publication = aeron.getExclusivePublication(registrationId);
                if (publication != null)
                {
                    registrationId = Aeron.NULL_VALUE;
                }
            }
            catch (final RegistrationException ex)
            {
                registrationId = Aeron.NULL_VALUE;
                fail(nowNs);
            }
        }

        private void fail(final long nowNs)
        {
            hasFailed = true;
            failedNs = nowNs;
            endpointsRefused.increment();
        }

        private void close()
        {
            if (registrationId != Aeron.NULL_VALUE)
            {
                aeron.asyncRemovePublication(registrationId);
                registrationId = Aeron.NULL_VALUE;
            }
            CloseHelper.quietClose(publication);
            publication = null;
            hasFailed = false;
        }
    }
}
