package io.muster.master.engine.event;

/** The session nodes that can take the players of a draining one. Reused; allocates nothing. */
public final class DrainTargets
{
    /** Maximum number of nodes. Further ones are left out, so that the event fits into one message. */
    public static final int NODES_MAX = 64;

    /** No nodes. */
    public static final DrainTargets NONE = new DrainTargets();

    private final int[] nodeIds = new int[NODES_MAX];
    private final int[] rooms = new int[NODES_MAX];
    private int count;

    /** Removes all nodes. */
    public void clear()
    {
        count = 0;
    }

    /** Adds a node, unless there are too many. @param room number of players that it can take. */
    public void add(final int nodeId, final int room)
    {
        if (count < NODES_MAX)
        {
            nodeIds[count] = nodeId;
            rooms[count] = room;
            count++;
        }
    }

    int count()
    {
        return count;
    }

    int nodeId(final int index)
    {
        return nodeIds[index];
    }

    int room(final int index)
    {
        return rooms[index];
    }
}
