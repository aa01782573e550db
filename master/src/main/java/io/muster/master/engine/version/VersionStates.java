package io.muster.master.engine.version;

import io.muster.codecs.BooleanType;
import io.muster.codecs.NodeKind;
import io.muster.codecs.VersionListedEncoder;
import io.muster.codecs.VersionState;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.InstanceVersions;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.directory.NodeVersions;
import io.muster.master.engine.directory.StoredBytes;
import io.muster.master.engine.directory.VersionDirectory;
import io.muster.master.engine.event.OutboxWriter;
import io.muster.master.engine.log.LogClock;

import static io.muster.master.engine.directory.StoredBytes.BytesPurpose.VERSION_DECLARATIONS;
import static io.muster.master.engine.directory.StoredBytes.BytesPurpose.VERSION_DEFINITIONS;
import static io.muster.master.engine.slab.Slab.NONE;

/** Changes the states of versions, tells the nodes, and keeps the rooms of old versions from newcomers. */
final class VersionStates
{
    /** A version stays so long after its last change, so that the node which has named it can report it. */
    private static final long KEPT_MS = 3_000;

    /** A staged version whose deployment has died is given up after this time. */
    private static final long STAGED_MS_MAX = 600_000;

    private final VersionListedEncoder listed = new VersionListedEncoder();
    private final VersionDirectory versions;
    private final NodeVersions loads;
    private final InstanceDirectory instances;
    private final NodeDirectory nodes;
    private final StoredBytes bytes;
    private final OutboxWriter outboxes;
    private final LogClock clock;

    VersionStates(final Directories directories, final OutboxWriter outboxes, final LogClock clock)
    {
        versions = directories.versions();
        loads = directories.nodeVersions();
        instances = directories.instances();
        nodes = directories.nodes();
        bytes = directories.bytes();
        this.outboxes = outboxes;
        this.clock = clock;
    }

    void become(final int version, final VersionState state)
    {
        versions.setState(version, state, clock);
        if (state == VersionState.RETIRED)
        {
            bytes.remove(VERSION_DEFINITIONS, version);
        }
        list(version, state);
    }

    /** Changes the state of all versions in another state. */
    void becomeAll(final VersionState from, final VersionState to)
    {
        while (versions.in(from) != NONE)
        {
            become(versions.in(from), to);
        }
    }

    /** Sends a version to all nodes that need it. */
    void list(final int version, final VersionState state)
    {
        for (Node node = nodes.first(); node != null; node = nodes.next(node))
        {
            list(node, version, state);
        }
    }

    void list(final Node node, final int version, final VersionState state)
    {
        if (node.kind() == NodeKind.SESSION || node.kind() == NodeKind.GAME &&
            (state != VersionState.JAR || loads.hasLoaded(node, version) || takesAnyGame(node, version)))
        {
            outboxes.send(node, listed.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
                .version(versions.get(version, VersionDirectory.NAME)).state(state)
                .isDescribed(versions.isDescribed(version) ? BooleanType.TRUE : BooleanType.FALSE).limit());
        }
    }

    private boolean takesAnyGame(final Node node, final int version)
    {
        int game = versions.firstGame(version);
        while (game != NONE && !loads.takes(node, game))
        {
            game = versions.nextGame(game);
        }
        return game != NONE;
    }

    /** Decides again which games get new instances, after a change of the states or of the jars of a node. */
    void updateLive()
    {
        final InstanceVersions pins = instances.versions();
        for (int game = versions.games.slab().next(0); game != NONE; game = versions.games.slab().next(game + 1))
        {
            final int isLive = isLive(game) ? 1 : 0;
            if (versions.ofGame(game, VersionDirectory.IS_LIVE) != isLive)
            {
                versions.games.put(game, VersionDirectory.IS_LIVE, isLive);
                for (int instance = pins.firstOf(game); instance != NONE; instance = pins.nextOf(instance))
                {
                    instances.updateOpenType(instance);
                }
            }
        }
    }

    private boolean isLive(final int game)
    {
        final int version = versions.versionOf(game);
        return versions.state(version) == VersionState.CURRENT || versions.state(version) == VersionState.TRIAL ||
            loads.isOwned(version) &&
            versions.gameIn(VersionState.CURRENT, (int)versions.ofGame(game, VersionDirectory.TYPE)) == NONE;
    }

    /** Removes the versions that nothing keeps. */
    void prune()
    {
        for (int version = versions.next(0); version != NONE; version = versions.next(version + 1))
        {
            final VersionState state = versions.state(version);
            final long ageMs = clock.nowMs() - versions.get(version, VersionDirectory.CHANGED_MS);
            if (state == VersionState.STAGED && ageMs >= STAGED_MS_MAX)
            {
                become(version, VersionState.RETIRED);
            }
            else if ((state == VersionState.RETIRED || state == VersionState.JAR && ageMs >= KEPT_MS) &&
                instancesOf(version) == 0 && !loads.isOwned(version))
            {
                list(version, VersionState.GONE);
                bytes.remove(VERSION_DECLARATIONS, version);
                loads.forget(version);
                versions.remove(version);
            }
        }
    }

    int instancesOf(final int version)
    {
        int count = 0;
        for (int game = versions.firstGame(version); game != NONE; game = versions.nextGame(game))
        {
            count += instances.versions().countOf(game);
        }
        return count;
    }
}
