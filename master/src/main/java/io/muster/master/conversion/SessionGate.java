package io.muster.master.conversion;

import io.aeron.security.Authenticator;
import io.aeron.security.SessionProxy;
import org.agrona.collections.ArrayUtil;
import org.agrona.collections.LongHashSet;

import java.util.function.BooleanSupplier;

/**
 * Lets the sessions of nodes wait until the log has a feature level that nodes know. A node that registered earlier
 * would take this cluster for a running old one, and stop. The engine cannot refuse such a node, since it must repeat
 * the decisions of old masters, which have accepted it.
 * <p>
 * This is no access control: the streams are signed. The consensus module's thread owns this class.
 */
public final class SessionGate implements Authenticator
{
    private final LongHashSet ofReplicas = new LongHashSet();
    private final BooleanSupplier isOpen;

    /** @param isOpen true if nodes may connect. Until then only sessions with credentials do, which replicas open. */
    public SessionGate(final BooleanSupplier isOpen)
    {
        this.isOpen = isOpen;
    }

    @Override
    public void onConnectRequest(final long sessionId, final byte[] credentials, final long nowMs)
    {
        if (credentials.length > 0)
        {
            ofReplicas.add(sessionId);
        }
    }

    @Override
    public void onConnectedSession(final SessionProxy session, final long nowMs)
    {
        if (ofReplicas.remove(session.sessionId()) || isOpen.getAsBoolean())
        {
            session.authenticate(ArrayUtil.EMPTY_BYTE_ARRAY);
        }
    }

    @Override
    public void onChallengeResponse(final long sessionId, final byte[] credentials, final long nowMs)
    {
        // No session is challenged.
    }

    @Override
    public void onChallengedSession(final SessionProxy session, final long nowMs)
    {
        // No session is challenged.
    }
}
