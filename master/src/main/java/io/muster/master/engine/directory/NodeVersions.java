package io.muster.master.engine.directory;

import io.muster.codecs.BooleanType;
import io.muster.codecs.Capability;
import io.muster.codecs.NodeKind;
import io.muster.codecs.NodeVersionsRecordDecoder;
import io.muster.codecs.VersionLoadedDecoder;
import io.muster.codecs.VersionState;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import io.muster.master.engine.table.Tables;

import java.util.List;

import static io.muster.master.engine.slab.Slab.NONE;

/** The versions that each game node has loaded, has failed to load, or has as a jar of its own. */
public final class NodeVersions
{
    private static final TableDefinition NODES =
        new TableDefinition("loads", NodeVersionsRecordDecoder.TEMPLATE_ID, NodeVersionsRecordDecoder.BLOCK_LENGTH)
        .limit(EngineSettings.NODES_MAX)
        .recordBytes(96)
        .firstLevel(Capability.VERSIONS.level());

    private static final Field ID = NODES.id("node", NodeVersionsRecordDecoder.nodeIdEncodingOffset(), Long.BYTES);
    private static final List<Field> LOADED = bits("loaded", NodeVersionsRecordDecoder.loaded0EncodingOffset());
    private static final List<Field> FAILED = bits("failed", NodeVersionsRecordDecoder.failed0EncodingOffset());
    private static final List<Field> OWN = bits("own", NodeVersionsRecordDecoder.own0EncodingOffset());
    private static final Field TAKES_ALL =
        NODES.internal("takes-all", NodeVersionsRecordDecoder.takesAllGamesEncodingOffset(), Long.BYTES);

    private final Table table;
    private final Slab slab;
    private final VersionDirectory versions;
    private final GameTypeDirectory gameTypes;

    NodeVersions(final Tables tables, final VersionDirectory versions, final GameTypeDirectory gameTypes)
    {
        table = tables.add(NODES);
        slab = table.slab();
        this.versions = versions;
        this.gameTypes = gameTypes;
    }

    private static List<Field> bits(final String name, final int offset)
    {
        return List.of(
            NODES.internal(name + 0, offset, Long.BYTES), NODES.internal(name + 1, offset + Long.BYTES, Long.BYTES));
    }

    /** Records the report of a node. The record has the slot of the node. */
    public void set(final Node node, final int version, final VersionLoadedDecoder report, final boolean isLoaded)
    {
        if (!slab.isLive(node.slot()))
        {
            slab.allocateAt(node.slot());
            slab.put(node.slot(), ID, node.nodeId());
            table.link(node.slot());
        }
        slab.put(node.slot(), TAKES_ALL, report.takesAllGames() == BooleanType.TRUE ? 1 : 0);
        put(node.slot(), LOADED, version, isLoaded);
        put(node.slot(), FAILED, version, !isLoaded);
        put(node.slot(), OWN, version, isLoaded && report.isOwn() == BooleanType.TRUE);
    }

    private void put(final int node, final List<Field> bits, final int version, final boolean isSet)
    {
        final Field word = bits.get(version / Long.SIZE);
        slab.put(node, word, slab.get(node, word) & ~(1L << version) | (isSet ? 1L << version : 0));
    }

    /** Forgets a node that is down. */
    public void remove(final Node node)
    {
        if (slab.isLive(node.slot()))
        {
            table.remove(node.slot());
        }
    }

    /** Forgets a version that no node owns, whose slot another will get. */
    public void forget(final int version)
    {
        for (int node = slab.next(0); node != NONE; node = slab.next(node + 1))
        {
            put(node, LOADED, version, false);
            put(node, FAILED, version, false);
        }
    }

    public boolean hasLoaded(final Node node, final int version)
    {
        return has(node.slot(), LOADED, version);
    }

    public boolean hasFailed(final Node node, final int version)
    {
        return has(node.slot(), FAILED, version);
    }

    /** True if any node has a version in its {@code game.jars}. */
    public boolean isOwned(final int version)
    {
        int node = slab.next(0);
        while (node != NONE && !has(node, OWN, version))
        {
            node = slab.next(node + 1);
        }
        return node != NONE;
    }

    /** Returns the game of a type in the node's own jars, or {@link Slab#NONE}. */
    public int ownGame(final Node node, final int type)
    {
        int own = NONE;
        for (int game = versions.firstOfType(type); game != NONE; game = versions.nextOfType(game))
        {
            own = has(node.slot(), OWN, versions.versionOf(game)) ? game : own;
        }
        return own;
    }

    /**
     * True if a node runs a game as soon as it has loaded the version. A jar of {@code game.jars} runs only where the
     * same game is installed. A node that has reported nothing yet gets the benefit of the doubt.
     */
    public boolean takes(final Node node, final int game)
    {
        final int type = (int)versions.ofGame(game, VersionDirectory.TYPE);
        return node.registration().offerOf(gameTypes.head(type), gameTypes.tail(type)) != null ||
            node.kind() == NodeKind.GAME && versions.state(versions.versionOf(game)) != VersionState.JAR &&
            (!slab.isLive(node.slot()) || slab.get(node.slot(), TAKES_ALL) != 0);
    }

    private boolean has(final int node, final List<Field> bits, final int version)
    {
        return slab.isLive(node) && (slab.get(node, bits.get(version / Long.SIZE)) & 1L << version) != 0;
    }
}
