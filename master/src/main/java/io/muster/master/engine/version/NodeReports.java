package io.muster.master.engine.version;

import io.muster.codecs.BooleanType;
import io.muster.codecs.Capability;
import io.muster.codecs.DescribeGameDecoder;
import io.muster.codecs.DescribeVersionDecoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.Keyword;
import io.muster.codecs.VersionLoadedDecoder;
import io.muster.codecs.VersionState;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.GameOffer;
import io.muster.master.engine.directory.GameTypeDirectory;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeVersions;
import io.muster.master.engine.directory.StoredBytes;
import io.muster.master.engine.directory.StoredBytes.BytesPurpose;
import io.muster.master.engine.directory.VersionDirectory;
import io.muster.master.engine.role.GameRole;
import io.muster.master.engine.role.UnusedGameTypes;
import io.muster.master.engine.settings.FeatureLevel;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

import static io.muster.master.engine.slab.Slab.NONE;

/** Applies the reports of game nodes about versions: what a version declares, and if a node has loaded it. */
final class NodeReports
{
    private final DescribeGameDecoder description = new DescribeGameDecoder();
    private final UnsafeBuffer part = new UnsafeBuffer(0, 0);
    private final MessageList messages = new MessageList();
    private final VersionDirectory versions;
    private final NodeVersions loads;
    private final GameTypeDirectory gameTypes;
    private final UnusedGameTypes unusedGameTypes;
    private final InstanceDirectory instances;
    private final StoredBytes bytes;
    private final VersionStates states;
    private final IntPredicate isLayer;
    private final FeatureLevel level;

    NodeReports(final Directories directories, final VersionStates states, final IntPredicate isLayer)
    {
        level = directories.settings().level();
        this.isLayer = isLayer;
        versions = directories.versions();
        loads = directories.nodeVersions();
        gameTypes = directories.gameTypes();
        unusedGameTypes = new UnusedGameTypes(directories);
        instances = directories.instances();
        bytes = directories.bytes();
        this.states = states;
    }

    /** The first whole description counts. Without one the version is never switched to. */
    void on(final Node from, final DescribeVersionDecoder command)
    {
        command.wrapPart(part);
        final int version = versions.byName(command.version());
        if (!bytes.append(BytesPurpose.COMMAND, from.nodeId(), part, part.capacity()))
        {
            onNodeLost(from);
        }
        if (command.isLast() == BooleanType.TRUE)
        {
            final DirectBuffer whole = bytes.read(BytesPurpose.COMMAND, from.nodeId());
            onNodeLost(from);
            if (version != NONE && !versions.isDescribed(version) && messages.read(whole).isWellFormed())
            {
                describe(version, whole);
            }
        }
    }

    /** Drops the parts that a node has sent. */
    void onNodeLost(final Node node)
    {
        bytes.remove(BytesPurpose.COMMAND, node.nodeId());
    }

    private void describe(final int version, final DirectBuffer whole)
    {
        final List<GameOffer> games = new ArrayList<>();
        while (nextGame())
        {
            final byte[] gameType = new byte[GameTypes.LENGTH];
            description.getGameType(gameType, 0);
            games.add(
                GameOffer.of(gameType, description.seatsMin(), description.seatsMax(), description.startTimeoutMs()));
        }
        if (GameRole.areWellFormed(games) && unusedGameTypes.isRoomFor(games) &&
            bytes.append(BytesPurpose.VERSION_DECLARATIONS, version, whole, whole.capacity()))
        {
            unusedGameTypes.makeRoomFor(games);
            gameTypes.open(games);
            messages.rewind();
            for (final GameOffer game : games)
            {
                nextGame();
                final boolean hasEdition = level.has(Capability.REGIONS) &&
                    description.edition() != DescribeGameDecoder.editionNullValue();
                versions.addGame(version, gameTypes.numberOf(game.typeHead(), game.typeTail()), description,
                    hasEdition ? description.edition() : 0);
            }
            if (versions.state(version) == VersionState.JAR)
            {
                states.list(version, VersionState.JAR);
            }
        }
    }

    private boolean nextGame()
    {
        while (messages.next())
        {
            if (messages.templateId() == DescribeGameDecoder.TEMPLATE_ID)
            {
                description.wrapAndApplyHeader(messages.buffer, messages.offset, messages.header);
                return true;
            }
        }
        return false;
    }

    /** An own jar that the master does not know becomes a version, which the node is then asked to describe. */
    void on(final Node from, final VersionLoadedDecoder command)
    {
        command.wrapFailure(part);
        final boolean isLoaded = part.capacity() == 0;
        final boolean isOwn = isLoaded && command.isOwn() == BooleanType.TRUE;
        final int known = versions.byName(command.version());
        if (known == NONE && (!isOwn || !Keyword.isKeyword(command.version()) || versions.table.slab().isFull()))
        {
            return;
        }
        final int version = known == NONE ? versions.add(command.version()) : known;
        final boolean wasLoaded = loads.hasLoaded(from, version);
        loads.set(from, version, command, isLoaded);
        if (!isLoaded || versions.get(version, VersionDirectory.FAILED_NODE) == from.nodeId())
        {
            versions.table.put(version, VersionDirectory.FAILED_NODE, isLoaded ? 0 : from.nodeId());
            versions.table.putText(version, VersionDirectory.FAILURE, part);
        }
        if (known == NONE)
        {
            states.become(version, VersionState.JAR);
        }
        else if (isOwn && !wasLoaded && !versions.isDescribed(version))
        {
            states.list(from, version, versions.state(version));
        }
        states.updateLive();
        for (int game = versions.firstGame(version); isOwn && game != NONE; game = versions.nextGame(game))
        {
            adopt(from, game);
        }
    }

    /** Gives a version to the instances that a node has started before the master knew its jar. */
    private void adopt(final Node node, final int game)
    {
        for (int instance = instances.firstOn(node); instance != NONE; instance = instances.nextOnNode(instance))
        {
            if (instances.type(instance) == versions.ofGame(game, VersionDirectory.TYPE) &&
                instances.versions().gameOf(instance) == NONE)
            {
                instances.versions().pin(instance, instances.id(instance), game, isLayer.test(instance));
                instances.updateOpenType(instance);
            }
        }
    }
}
