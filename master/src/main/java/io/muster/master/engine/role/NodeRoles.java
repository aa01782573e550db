package io.muster.master.engine.role;

import io.muster.codecs.NodeKind;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.Registration;

/** The role of each kind of node. A new kind without a role does not compile. */
public final class NodeRoles
{
    private final NodeRole session;
    private final NodeRole game;
    private final NodeRole match;
    private final NodeRole world = new WorldRole();

    /** Creates the set of roles. */
    public NodeRoles(final SessionRole session, final GameRole game, final MatchRole match)
    {
        this.session = session;
        this.game = game;
        this.match = match;
    }

    /** Returns the role of a kind, or null for a kind that is unknown to this build. */
    public NodeRole of(final NodeKind kind)
    {
        return switch (kind)
        {
            case SESSION -> session;
            case GAME -> game;
            case MATCH -> match;
            case WORLD -> world;
            case SBE_UNKNOWN, NULL_VAL -> null;
        };
    }

    /** True if all fields of a registration are valid. */
    public boolean areWellFormed(final Registration registration)
    {
        return registration.isCommonPartWellFormed() &&
            of(registration.role().kind()).isWellFormed(registration.role());
    }

    /** True if a node is notified when another one comes up or goes down. */
    public boolean isNotifiedOf(final Node node, final Node other)
    {
        return node != other && of(node.kind()).isNotifiedOf(other.kind());
    }
}
