package io.muster.master.engine.role;

import io.muster.master.engine.directory.AttributeDirectory;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.GameOffer;
import io.muster.master.engine.directory.GameTypeDirectory;
import io.muster.master.engine.directory.InstanceFields;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.directory.UserFields;
import io.muster.master.engine.directory.VersionDirectory;
import io.muster.master.engine.index.GroupIndex;
import io.muster.master.engine.index.IndexDefinition;
import io.muster.master.engine.slab.Slab;

import java.util.Arrays;
import java.util.List;

/**
 * Makes room for new game types when the directory is full: removes those that no running node offers, that no instance
 * has, and that no stored reply to a user names. That reads every user once, and happens only after thousands of types.
 */
public final class UnusedGameTypes
{
    private final GameTypeDirectory gameTypes;
    private final AttributeDirectory attributes;
    private final NodeDirectory nodes;
    private final VersionDirectory versions;
    private final GroupIndex instancesByType;
    private final Slab users;
    private final boolean[] isUsed = new boolean[GameTypeDirectory.TYPES_MAX + 1];

    public UnusedGameTypes(final Directories directories)
    {
        gameTypes = directories.gameTypes();
        attributes = directories.attributes();
        nodes = directories.nodes();
        versions = directories.versions();
        instancesByType = (GroupIndex)directories.instances().table().index(
            IndexDefinition.Kind.GROUP, InstanceFields.TYPE);
        users = directories.users().table().slab();
    }

    /** True if there is room for these games, or {@link #makeRoomFor} can make it. Changes nothing. */
    public boolean isRoomFor(final List<GameOffer> games)
    {
        if (gameTypes.hasRoomFor(games))
        {
            return true;
        }
        findUsed(games);
        int count = gameTypes.countNew(games);
        for (final boolean used : isUsed)
        {
            count += used ? 1 : 0;
        }
        return count <= GameTypeDirectory.TYPES_MAX;
    }

    /** Removes all unused types if there is no room for these games. */
    public void makeRoomFor(final List<GameOffer> games)
    {
        if (gameTypes.hasRoomFor(games))
        {
            return;
        }
        findUsed(games);
        for (int number = 1; number < isUsed.length; number++)
        {
            if (!isUsed[number] && gameTypes.exists(number))
            {
                attributes.clear(number);
                gameTypes.remove(number);
            }
        }
    }

    private void findUsed(final List<GameOffer> games)
    {
        Arrays.fill(isUsed, false);
        use(games);
        for (Node node = nodes.first(); node != null; node = nodes.next(node))
        {
            if (node.isUp())
            {
                use(node.registration().role().games());
            }
        }
        for (int number = 1; number < isUsed.length; number++)
        {
            isUsed[number] |= instancesByType.count(number) != 0 || versions.firstOfType(number) != Slab.NONE;
        }
        for (int user = users.next(0); user != Slab.NONE; user = users.next(user + 1))
        {
            isUsed[(int)users.get(user, UserFields.REPLY_TYPE)] = true;
        }
        isUsed[0] = false;
    }

    private void use(final List<GameOffer> games)
    {
        for (int i = 0; i < games.size(); i++)
        {
            isUsed[gameTypes.numberOf(games.get(i).typeHead(), games.get(i).typeTail())] = true;
        }
    }
}
