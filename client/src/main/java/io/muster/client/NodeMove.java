package io.muster.client;

import io.muster.client.wire.Connection;
import io.muster.client.wire.ConnectionListener;
import io.muster.codecs.ClosingDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RefusedDecoder;
import io.muster.codecs.WelcomeDecoder;
import io.muster.codecs.frame.FrameSchema;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

import java.net.InetSocketAddress;

/**
 * The move of a player to the node that runs its instance. The player resumes on a second connection, and plays on the
 * first until Welcome arrives. A move that fails changes nothing.
 */
final class NodeMove implements ConnectionListener
{
    private final PlayerSession session;
    private final Client client;
    private final ClientSettings settings;

    /** Null until the first move. */
    private Connection second;
    /** Null unless a move is under way. */
    private SessionNode target;
    private boolean isResumed;
    private boolean isUnsure;
    private long deadlineNs;

    NodeMove(final PlayerSession session, final Client client, final ClientSettings settings)
    {
        this.session = session;
        this.client = client;
        this.settings = settings;
    }

    /** Begins a move, unless one is under way. */
    void begin(final SessionNode node)
    {
        if (target == null)
        {
            second = second == null ? session.newConnection(this) : second;
            target = node;
            deadlineNs = client.nowNs() + settings.connectTimeoutNs;
            poll(client.nowNs());
        }
    }

    /** Returns the connection on which Resume waits for its reply, or null. */
    Connection resumingOrNull()
    {
        return isResumed ? second : null;
    }

    /** True, once, if a Resume without a Welcome may be the reason for USER_MOVED. */
    boolean explainsUserMoved()
    {
        final boolean explains = isUnsure;
        isUnsure = false;
        return explains;
    }

    /** Limits the gap of play, since the player has no connection until Welcome. */
    void onFirstClosed()
    {
        deadlineNs = Math.min(deadlineNs - client.nowNs(), settings.connectTimeoutNs) + client.nowNs();
    }

    void poll(final long nowNs)
    {
        if (target != null && nowNs - deadlineNs >= 0)
        {
            onLost(RefusalCode.NONE, "the nearer node did not reply in time");
        }
        final InetSocketAddress address =
            target == null || second.isOpen() ? null : client.addresses().poll(target, nowNs);
        if (address != null)
        {
            second.secure(client.tlsFor(target));
            second.webSocket(target.url());
            second.open(address, client.selector());
        }
    }

    void flush()
    {
        if (isResumed)
        {
            second.flush();
        }
    }

    void cancel()
    {
        CloseHelper.close(second);
        target = null;
        isResumed = false;
    }

    @Override
    public void onConnected()
    {
        isResumed = true;
        isUnsure = true;
        deadlineNs = client.nowNs() + settings.entryTimeoutNs; // Giving up now would cost the first connection too.
        session.resumeOn(second);
    }

    @Override
    public void onFrame(final DirectBuffer frame)
    {
        final int templateId = frame.capacity() < MessageHeaderDecoder.ENCODED_LENGTH ?
            ClosingDecoder.TEMPLATE_ID : FrameSchema.templateId(frame, 0);
        if (templateId == WelcomeDecoder.TEMPLATE_ID)
        {
            second = session.switchTo(second, target);
            second.listener(this);
            isUnsure = false;
            cancel();
            session.onFrame(frame);
        }
        else if (templateId == RefusedDecoder.TEMPLATE_ID || templateId == ClosingDecoder.TEMPLATE_ID)
        {
            onLost(RefusalCode.NONE, "the nearer node refused the player");
        }
    }

    @Override
    public void onLost(final RefusalCode code, final String sentence)
    {
        cancel();
        session.onMoveFailed(sentence);
    }
}
