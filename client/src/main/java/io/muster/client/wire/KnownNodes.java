package io.muster.client.wire;

import io.muster.client.SessionNode;

import java.util.List;
import java.util.Random;

/**
 * Keeps the signatures that releases have. The SDK does not use this class.
 *
 * @deprecated use {@code Client.sessionNodes()}.
 */
@Deprecated
public final class KnownNodes extends NodeList<SessionNode>
{
    public KnownNodes(final List<SessionNode> wellKnown, final long validNs)
    {
        super(wellKnown, validNs);
    }

    @Override
    public SessionNode random(final Random random)
    {
        return super.random(random);
    }

    @Override
    public SessionNode other(final SessionNode failed, final Random random)
    {
        return super.other(failed, random);
    }

    @Override
    public SessionNode byId(final int nodeId)
    {
        return super.byId(nodeId);
    }

    public static boolean isSame(final SessionNode one, final SessionNode other)
    {
        return NodeList.isSame(one, other);
    }
}
