package io.muster.master.engine.role;

import io.muster.codecs.NodeKind;
import io.muster.codecs.frame.Flow;
import io.muster.master.engine.directory.RolePart;

/** The role of match nodes, which own the ranges of queues. */
public final class MatchRole implements NodeRole
{
    private static final Flow COMMANDS = Flow.of("match>master");

    @Override
    public Flow commands()
    {
        return COMMANDS;
    }

    @Override
    public boolean isWellFormed(final RolePart part)
    {
        return true;
    }

    @Override
    public boolean isNotifiedOf(final NodeKind kind)
    {
        return switch (kind)
        {
            case SESSION, WORLD -> true;
            case GAME, MATCH, SBE_UNKNOWN, NULL_VAL -> false;
        };
    }
}
