package io.muster.master.engine.role;

import io.muster.codecs.NodeKind;
import io.muster.codecs.frame.Flow;
import io.muster.master.engine.directory.RolePart;

/** The role of world nodes, which serve accounts and the store. */
public final class WorldRole implements NodeRole
{
    private static final Flow COMMANDS = Flow.of("world>master");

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

    /** True for all nodes that send requests. */
    @Override
    public boolean isNotifiedOf(final NodeKind kind)
    {
        return switch (kind)
        {
            case SESSION, GAME, MATCH -> true;
            case WORLD, SBE_UNKNOWN, NULL_VAL -> false;
        };
    }
}
