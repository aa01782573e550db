package io.muster.client;

import io.muster.client.request.InstanceOptions;
import io.muster.client.request.Request;
import io.muster.client.request.RequestWindow;
import io.muster.client.request.RequestWriter;
import io.muster.client.state.PendingQuery;
import io.muster.client.ticket.TicketSession;
import io.muster.codecs.RefusalCode;
import org.agrona.DirectBuffer;

import java.util.List;
import java.util.concurrent.TimeUnit;

/** The requests and the query of a player without a reply. They are sent again if they may be lost. */
final class PendingOperations implements TicketSession.TicketChannel
{
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(250);

    final TicketSession ticket = new TicketSession(this);
    private final Player player;
    private final Client client;
    private final PlayerListener listener;
    private final long queryTimeoutNs;
    private final RequestWindow requests = new RequestWindow();
    private final RequestWriter writer = new RequestWriter();
    private final PendingQuery query = new PendingQuery();
    private InstanceFilter filter = InstanceFilter.ANY;

    PendingOperations(
        final Player player, final Client client, final PlayerListener listener, final long queryTimeoutNs)
    {
        this.player = player;
        this.client = client;
        this.listener = listener;
        this.queryTimeoutNs = queryTimeoutNs;
    }

    long create(final byte[] gameType, final InstanceOptions options)
    {
        final Request request = requests.add();
        if (request == null)
        {
            return 0;
        }
        writer.create(request, gameType, options);
        return request.seq();
    }

    long join(final long instanceId, final byte[] joinData)
    {
        final Request request = requests.add();
        if (request == null)
        {
            return 0;
        }
        writer.join(request, instanceId, joinData);
        return request.seq();
    }

    long leave(final long instanceId)
    {
        final Request request = requests.add();
        if (request == null)
        {
            return 0;
        }
        writer.leave(request, instanceId);
        return request.seq();
    }

    long query(final int templateId, final byte[] gameType, final int instancesMax, final InstanceFilter newFilter)
    {
        final long queryId = query.start(templateId, gameType, instancesMax);
        filter = queryId == 0 ? filter : newFilter;
        return queryId;
    }

    void send(final long nowNs)
    {
        Request request = requests.nextToSend(nowNs);
        while (request != null && player.publisher().request(request))
        {
            requests.onSent(request);
            request = requests.nextToSend(nowNs);
        }
        ticket.poll(nowNs);
        if (query.isDue(nowNs) && player.publisher().query(query, filter))
        {
            query.onSent();
            query.resendAt(nowNs + queryTimeoutNs);
        }
    }

    /** Drops everything, since the user has changed and there will be no replies. */
    void clear()
    {
        requests.startAfter(0);
        query.startAfter(query.seq());
        ticket.end(RefusalCode.USER_UNKNOWN);
    }

    /**
     * Handles a login or resume. Requests that the master has applied have a reply among the events that follow; the
     * others are sent again. A query is always sent again, since it changes nothing.
     *
     * @param requestSeq the last request that the master has applied.
     * @param isSameUser true if the pending requests belong to this user.
     */
    void onWelcome(final long requestSeq, final boolean isSameUser)
    {
        if (!isSameUser)
        {
            requests.startAfter(requestSeq);
        }
        else
        {
            requests.resendAfter(requestSeq);
        }
        query.resend();
    }

    void onReply(final long requestSeq)
    {
        requests.onReply(requestSeq);
    }

    /** Replies to requests up to this one may be lost. */
    void onResync(final long requestSeq)
    {
        requests.dropUpTo(requestSeq);
        ticket.onResync();
    }

    /**
     * Handles a refused request. If the session node refused it because of a timeout or an earlier request, the master
     * may still have applied it. Only the same request with the same number shows the result, so it is sent again.
     */
    void onRequestRefused(final long requestSeq, final long eventSeq, final RefusalCode code, final String sentence)
    {
        if (eventSeq != 0 && !player.isNewEvent(eventSeq))
        {
            return;
        }
        final boolean isUndecided = eventSeq == 0 && isRetryable(code);
        if (isUndecided && requests.resendAt(requestSeq, client.nowNs() + RETRY_NS))
        {
            return;
        }
        if (requests.onReply(requestSeq))
        {
            listener.onRequestRefused(player, requestSeq, code, sentence);
        }
    }

    private static boolean isRetryable(final RefusalCode code)
    {
        return code == RefusalCode.MASTER_UNAVAILABLE ||
            code == RefusalCode.REQUEST_PENDING ||
            code == RefusalCode.REQUESTS_TOO_MANY;
    }

    void onQueryRefused(final long queryId, final RefusalCode code, final String sentence)
    {
        if (query.onResult(queryId))
        {
            listener.onQueryRefused(player, queryId, code, sentence);
        }
    }

    void onFound(final long queryId, final List<FoundInstance> instances)
    {
        if (query.onResult(queryId))
        {
            listener.onFound(player, queryId, instances);
        }
    }

    void onDescribed(final long queryId, final UserDescription user)
    {
        if (query.onResult(queryId))
        {
            listener.onDescribed(player, queryId, user);
        }
    }

    @Override
    public long eventSeq()
    {
        return player.hasUser() ? player.eventSeq() : -1;
    }

    @Override
    public long nowNs()
    {
        return client.nowNs();
    }

    @Override
    public void send(final DirectBuffer message, final int length)
    {
        if (player.state() == PlayerState.ATTACHED)
        {
            player.publisher().encoded(message, length, 0);
        }
    }
}
