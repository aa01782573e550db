package io.muster.master.engine.role;

import io.muster.codecs.NodeKind;
import io.muster.codecs.frame.Flow;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.Registration;
import io.muster.master.engine.directory.RolePart;
import io.muster.master.engine.directory.UserDirectory;

import java.util.function.IntConsumer;

/** The role of session nodes, to which players connect. Their registration has the address for players. */
public final class SessionRole implements NodeRole
{
    private static final Flow COMMANDS = Flow.of("session>master");

    private final UserDirectory users;
    private final IntConsumer detach;

    /** @param detach receives each user of a lost node. */
    public SessionRole(final UserDirectory users, final IntConsumer detach)
    {
        this.users = users;
        this.detach = detach;
    }

    @Override
    public Flow commands()
    {
        return COMMANDS;
    }

    @Override
    public boolean isWellFormed(final RolePart part)
    {
        return Registration.isPortOrNone(part.tcpPort()) &&
            Registration.isPortOrNone(part.webSocketPort()) &&
            Registration.isPrintable(part.playerHost()) &&
            Registration.isPrintable(part.webSocketUrl());
    }

    /** True for game nodes, which receive the inputs, and for session nodes, which are listed for players. */
    @Override
    public boolean isNotifiedOf(final NodeKind kind)
    {
        return switch (kind)
        {
            case SESSION, GAME, MATCH, WORLD -> true;
            case SBE_UNKNOWN, NULL_VAL -> false;
        };
    }

    @Override
    public void onNodeLost(final Node lost)
    {
        users.visitAttachedTo(lost, detach);
    }
}
