package io.muster.client;

import io.muster.client.call.CallChannel;
import io.muster.client.facet.FacetChannel;
import io.muster.client.request.Request;
import io.muster.client.request.RequestWindow;
import io.muster.client.state.PendingQuery;
import io.muster.codecs.LeaveEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.frame.FrameSchema;
import io.muster.codecs.frame.MusterFrames;
import io.muster.codecs.player.RefusalClass;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

import java.nio.ByteOrder;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** The requests and the query of a player without a reply. They are sent again if they may be lost. */
final class PendingOperations implements FacetChannel, CallChannel
{
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final int REPEATS_MAX = 3;
    private static final String NODE_TOO_OLD = "The session node is too old for this message";

    private final Player player;
    private final Client client;
    private final GuardedListener listener;
    private final long queryTimeoutNs;
    private final RequestWindow requests = new RequestWindow();
    private final PendingQuery query = new PendingQuery();
    private final ExpandableArrayBuffer queryMessage = new ExpandableArrayBuffer(0);
    private final LeaveEncoder leaveEncoder = new LeaveEncoder();
    private int queryLength;
    private int nodeVersion;

    PendingOperations(
        final Player player, final Client client, final GuardedListener listener, final long queryTimeoutNs)
    {
        this.player = player;
        this.client = client;
        this.listener = listener;
        this.queryTimeoutNs = queryTimeoutNs;
    }

    @Override
    public long request(final DirectBuffer message, final int length)
    {
        return request(message, length, 0);
    }

    @Override
    public long requestAnyInstance(final DirectBuffer message, final int length)
    {
        return request(message, length, REPEATS_MAX);
    }

    private long request(final DirectBuffer message, final int length, final int repeats)
    {
        final Request request = player.hasUser() ? requests.add() : null;
        if (request == null)
        {
            return 0;
        }
        request.write(message, length);
        request.mayRepeat(repeats);
        sendPending(client.nowNs());
        return request.seq();
    }

    @Override
    public long query(final DirectBuffer message, final int length)
    {
        final long queryId = player.hasUser() ? query.start(FrameSchema.templateId(message, 0)) : 0;
        if (queryId != 0)
        {
            queryMessage.putBytes(0, message, 0, length);
            queryMessage.putLong(MessageHeaderEncoder.ENCODED_LENGTH, queryId, ByteOrder.LITTLE_ENDIAN);
            queryLength = length;
            sendPending(client.nowNs());
        }
        return queryId;
    }

    @Override
    public boolean acceptEvent(final long eventSeq)
    {
        return player.isNewEvent(eventSeq);
    }

    @Override
    public boolean acceptReply(final long eventSeq, final long requestSeq)
    {
        final boolean isNew = acceptEvent(eventSeq);
        if (isNew)
        {
            requests.onReply(requestSeq);
        }
        return isNew;
    }

    @Override
    public boolean acceptResult(final long queryId)
    {
        return query.onResult(queryId);
    }

    /** Sends the requests and the query that are due, while the player is connected and there is room. */
    void sendPending(final long nowNs)
    {
        if (player.state() != PlayerState.ATTACHED)
        {
            return;
        }
        Request request = requests.nextToSend(nowNs);
        while (request != null && prepare(request) &&
            player.publisher().encoded(request.buffer(), request.length(), request.seq()))
        {
            requests.onSent(request);
            request = requests.nextToSend(nowNs);
        }
        if (query.isDue(nowNs) && isKnown(query.templateId()) &&
            player.publisher().encoded(queryMessage, queryLength, query.seq()))
        {
            query.onSent();
            query.resendAt(nowNs + queryTimeoutNs);
        }
    }

    /** Writes the last input into a Leave. Returns false if the request must not be sent yet. */
    private boolean prepare(final Request request)
    {
        final int templateId = FrameSchema.templateId(request.buffer(), 0);
        if (templateId != LeaveEncoder.TEMPLATE_ID)
        {
            return isKnown(templateId);
        }
        final int block = MessageHeaderEncoder.ENCODED_LENGTH;
        final long instanceId =
            request.buffer().getLong(block + LeaveEncoder.instanceIdEncodingOffset(), ByteOrder.LITTLE_ENDIAN);
        leaveEncoder.wrap(request.buffer(), block).inputSeq(player.lastInputSeq(instanceId));
        return !player.hasInputsToSend(instanceId);
    }

    /** An older session node refuses an unknown message without its number, so the SDK refuses the message itself. */
    void refuseUnknown(final long nowNs)
    {
        final Request request = requests.nextToSend(nowNs);
        if (request != null && !isKnown(FrameSchema.templateId(request.buffer(), 0)))
        {
            onRequestRefused(request.seq(), 0, RefusalCode.TEMPLATE_UNKNOWN, NODE_TOO_OLD);
        }
        if (query.isPending() && !isKnown(query.templateId()))
        {
            onQueryRefused(query.seq(), RefusalCode.TEMPLATE_UNKNOWN, NODE_TOO_OLD);
        }
    }

    /**
     * A node refuses an unknown message without its number, so all futures fail whose messages the node may lack. A
     * node of this version lacks some if it was built before the release.
     */
    void onFrameRefused(final RefusalCode code)
    {
        if (code == RefusalCode.TEMPLATE_UNKNOWN)
        {
            final int known = Math.min(nodeVersion, MessageHeaderEncoder.SCHEMA_VERSION - 1);
            final Predicate<DirectBuffer> isNewer =
                (message) -> MusterFrames.FRAMES.sinceVersion(FrameSchema.templateId(message, 0)) > known;
            for (final long requestSeq : requests.sentSeqs(isNewer))
            {
                player.facets().plain.awaited.giveUp(requestSeq, code, requests::onReply);
            }
            player.facets().calls.giveUp(isNewer, code);
        }
    }

    @Override
    public boolean isKnown(final int templateId)
    {
        return MusterFrames.FRAMES.sinceVersion(templateId) <= nodeVersion;
    }

    long firstSeqOf(final long requestSeq)
    {
        return requests.firstSeqOf(requestSeq);
    }

    /** Drops everything, since the user has changed and there will be no replies. */
    void clear()
    {
        requests.startAfter(0);
        query.startAfter(query.seq());
    }

    /**
     * Handles a login or resume. Requests that the master has applied have a reply among the events that follow; the
     * others are sent again. A query is always sent again, since it changes nothing.
     *
     * @param requestSeq the last request that the master has applied.
     * @param isSameUser true if the pending requests belong to this user.
     * @param version    of the session node's schema.
     */
    void onWelcome(final long requestSeq, final boolean isSameUser, final int version)
    {
        nodeVersion = version;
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

    /** Replies to requests up to this one may be lost. */
    void onResync(final long requestSeq)
    {
        requests.dropUpTo(requestSeq);
        player.facets().guild.giveUpTo(requestSeq, RefusalCode.CALL_TIMED_OUT);
        player.facets().plain.awaited.giveUpTo(requestSeq, RefusalCode.CALL_TIMED_OUT);
    }

    /**
     * Handles a refused request. If the session node refused it because of a timeout or an earlier request, the master
     * may still have applied it. Only the same request with the same number shows the result, so it is sent again.
     */
    void onRequestRefused(final long requestSeq, final long eventSeq, final RefusalCode code, final String sentence)
    {
        if (eventSeq != 0 && !acceptEvent(eventSeq))
        {
            return;
        }
        final boolean isUndecided = eventSeq == 0 && RefusalClass.UNDECIDED.has(code);
        if (isUndecided && requests.resendAt(requestSeq, client.nowNs() + RETRY_NS))
        {
            return;
        }
        final long firstSeq = requests.firstSeqOf(requestSeq);
        if (!(RefusalClass.LOST_RACE.has(code) && requests.repeat(requestSeq)) && requests.onReply(requestSeq) &&
            !player.facets().plain.awaited.onRefused(requestSeq, code) &&
            !player.facets().guild.onRefused(requestSeq, code) && !player.facets().versions.onRefused(requestSeq, code))
        {
            listener.onRequestRefused(player, firstSeq, code, sentence);
        }
    }

    void onQueryRefused(final long queryId, final RefusalCode code, final String sentence)
    {
        if (!player.facets().calls.onQueryRefused(queryId, code) &&
            !player.facets().rooms.onRefused(queryId, code, sentence) && acceptResult(queryId))
        {
            listener.onQueryRefused(player, queryId, code, sentence);
        }
    }

    void onDescribed(final long queryId, final UserDescription user)
    {
        if (acceptResult(queryId))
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
    public void callback(final Runnable call)
    {
        client.failures().run(call);
    }

    @Override
    public void onCallbackFailed(final Throwable failure)
    {
        client.failures().add(failure);
    }

    @Override
    public boolean isVisitor()
    {
        return !player.session.account().hasProof();
    }

    @Override
    public boolean isOpen()
    {
        return player.state() != PlayerState.IDLE && player.state() != PlayerState.CLOSED;
    }

    @Override
    public boolean offer(final DirectBuffer message)
    {
        return player.state() == PlayerState.ATTACHED && player.publisher().encoded(message, message.capacity(), 0);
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
