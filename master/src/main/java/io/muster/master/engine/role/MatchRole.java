package io.muster.master.engine.role;

import io.muster.codecs.NodeKind;
import io.muster.codecs.frame.Flow;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.RolePart;
import io.muster.master.engine.queue.Matchmaking;
import io.muster.master.engine.queue.StoredBytes;

/** The role of match nodes, which own the ranges of queues. */
public final class MatchRole implements NodeRole
{
    private static final Flow COMMANDS = Flow.of("match>master");

    private final Matchmaking matchmaking;

    public MatchRole(final Matchmaking matchmaking)
    {
        this.matchmaking = matchmaking;
    }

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
            case SESSION -> true;
            case GAME, MATCH, SBE_UNKNOWN, NULL_VAL -> false;
        };
    }

    @Override
    public void onRegistered(final Node node)
    {
        matchmaking.queues.announceTo(node);
    }

    @Override
    public void onNodeLost(final Node lost)
    {
        matchmaking.bytes.remove(StoredBytes.BytesPurpose.COMMAND, lost.nodeId());
        matchmaking.queueCommands.onNodeLost(lost);
    }
}
