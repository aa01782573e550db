package io.muster.session.backend;

import io.muster.codecs.RefusalCode;
import io.muster.node.link.ClusterRules;
import org.agrona.DirectBuffer;

/**
 * Forwards all calls to the listener of the current {@link Backend#poll}. The link and the queries need a listener in
 * their constructors, when the session agent does not exist yet.
 */
public final class ForwardingListener implements BackendListener
{
    private BackendListener target;

    /** Sets the listener of the current poll. */
    public void forwardTo(final BackendListener listener)
    {
        target = listener;
    }

    @Override
    public void onRules(final ClusterRules rules)
    {
        target.onRules(rules);
    }

    @Override
    public void onRegistered(final long leaseMs)
    {
        target.onRegistered(leaseMs);
    }

    @Override
    public void onEvent(final int templateId, final DirectBuffer buffer, final int offset, final int length)
    {
        target.onEvent(templateId, buffer, offset, length);
    }

    @Override
    public void onDown(final RefusalCode code)
    {
        target.onDown(code);
    }

    @Override
    public void onQueryResult(final int templateId, final DirectBuffer buffer, final int offset, final int length)
    {
        target.onQueryResult(templateId, buffer, offset, length);
    }

    @Override
    public void onQueryTimeout(final long queryId)
    {
        target.onQueryTimeout(queryId);
    }

    @Override
    public void onPacket(final DirectBuffer buffer, final int offset, final int length)
    {
        target.onPacket(buffer, offset, length);
    }
}
