package io.muster.master.engine.command;

import io.muster.codecs.Capability;
import io.muster.codecs.NodeKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.UserEnterDecoder;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.settings.FeatureLevel;

/**
 * Decides whether there is a place for a new user. A detached user needs a connection again within its grace time, so
 * it keeps its place on the session nodes. Only the master can count these users: a node that has restarted knows none
 * of them, and they may return through any node.
 */
public final class UserPlaces
{
    private final UserDirectory users;
    private final NodeDirectory nodes;
    private final FeatureLevel level;

    public UserPlaces(final Directories directories)
    {
        users = directories.users();
        nodes = directories.nodes();
        level = directories.settings().level();
    }

    /** Returns the reason why a login may not create a user, or NONE. */
    public RefusalCode refusalOf(final Node from, final UserEnterDecoder command)
    {
        if (users.isFull())
        {
            return RefusalCode.USERS_FULL;
        }
        final int places = command.places();
        if (!level.has(Capability.KEPT_PLACES) || places <= 0 || users.count() < places)
        {
            return RefusalCode.NONE;
        }
        // The other nodes are assumed to give new users the same share of their capacity.
        final long placesOfOthers = places * capacityBeside(from) / Math.max(1, from.registration().capacity());
        return from.load() >= places || users.count() >= places + placesOfOthers ?
            RefusalCode.CONNECTIONS_FULL : RefusalCode.NONE;
    }

    private long capacityBeside(final Node excluded)
    {
        long capacity = 0;
        for (Node node = nodes.first(); node != null; node = nodes.next(node))
        {
            if (node != excluded && node.kind() == NodeKind.SESSION && node.isUp() && !node.isDraining())
            {
                capacity += node.registration().capacity();
            }
        }
        return capacity;
    }
}
