package io.muster.master.engine.version;

import io.muster.codecs.DeclareCollectionDecoder;
import io.muster.codecs.DeclareGameTypeDecoder;
import io.muster.codecs.DefineAreaDecoder;
import io.muster.codecs.DefineAssetDecoder;
import io.muster.codecs.DefineLeaderboardDecoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.PutQueueDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.master.engine.area.Areas;
import io.muster.master.engine.asset.Assets;
import io.muster.master.engine.command.DescriptionCommands;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.StoredBytes;
import io.muster.master.engine.leaderboard.Leaderboards;
import io.muster.master.engine.match.Matchmaking;
import io.muster.master.engine.world.World;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2IntCounterMap;

import static io.muster.master.engine.directory.StoredBytes.BytesPurpose.VERSION_DECLARATIONS;
import static io.muster.master.engine.directory.StoredBytes.BytesPurpose.VERSION_DEFINITIONS;

/**
 * Checks and applies all that becomes current with a version: the <i>declarations</i> of its classes, which a game node
 * has reported, and the queues and areas of its files. Each is a message of the feature that owns it.
 */
public final class Definitions
{
    private final DeclareGameTypeDecoder attributes = new DeclareGameTypeDecoder();
    private final DeclareCollectionDecoder collection = new DeclareCollectionDecoder();
    private final DefineLeaderboardDecoder board = new DefineLeaderboardDecoder();
    private final DefineAssetDecoder asset = new DefineAssetDecoder();
    private final PutQueueDecoder queue = new PutQueueDecoder();
    private final DefineAreaDecoder area = new DefineAreaDecoder();
    private final MessageList messages = new MessageList();
    private final MessageList others = new MessageList();

    /** The number of new names so far, by the template id of their messages. */
    private final Int2IntCounterMap added = new Int2IntCounterMap(0);

    private final StoredBytes bytes;
    private final DescriptionCommands descriptions;
    private final World world;
    private final Leaderboards leaderboards;
    private final Assets assets;
    private final Matchmaking matchmaking;
    private final Areas areas;
    private long subject;

    public Definitions(
        final Directories directories,
        final DescriptionCommands descriptions,
        final World world,
        final Leaderboards leaderboards,
        final Assets assets,
        final Matchmaking matchmaking,
        final Areas areas)
    {
        bytes = directories.bytes();
        this.descriptions = descriptions;
        this.world = world;
        this.leaderboards = leaderboards;
        this.assets = assets;
        this.matchmaking = matchmaking;
        this.areas = areas;
    }

    /** Returns the reason for which a version cannot be applied whole, or NONE. Changes nothing. */
    RefusalCode refusalOf(final int version, final boolean isTrial)
    {
        added.clear();
        final RefusalCode code = refusalOf(messages.read(bytes.read(VERSION_DECLARATIONS, version)), isTrial);
        return code != RefusalCode.NONE ? code :
            refusalOf(messages.read(bytes.read(VERSION_DEFINITIONS, version)), isTrial);
    }

    /** Returns the name of the definition that was refused last, or 0. */
    long subject()
    {
        return subject;
    }

    private RefusalCode refusalOf(final MessageList list, final boolean isTrial)
    {
        RefusalCode code = list.isWellFormed() ? RefusalCode.NONE : RefusalCode.FRAME_MALFORMED;
        subject = Keyword.NONE;
        while (code == RefusalCode.NONE && list.next())
        {
            subject = wrap(list);
            code = switch (list.templateId())
            {
                case DeclareGameTypeDecoder.TEMPLATE_ID -> descriptions.refusalOf(attributes, !isTrial);
                case DeclareCollectionDecoder.TEMPLATE_ID ->
                    count(list, world.roomFor(collection), RefusalCode.COLLECTIONS_FULL);
                case DefineLeaderboardDecoder.TEMPLATE_ID -> leaderboards.conflictsWith(board) ?
                    RefusalCode.LEADERBOARD_CONFLICT :
                    count(list, leaderboards.roomFor(board), RefusalCode.LEADERBOARDS_FULL);
                case DefineAssetDecoder.TEMPLATE_ID -> count(list, assets.roomFor(asset), RefusalCode.ASSETS_FULL);
                case PutQueueDecoder.TEMPLATE_ID -> !Keyword.isKeyword(queue.queue()) || queue.timeoutMs() < 1 ?
                    RefusalCode.FRAME_MALFORMED : count(list, matchmaking.roomFor(queue), RefusalCode.QUEUES_FULL);
                case DefineAreaDecoder.TEMPLATE_ID -> areas.isWellFormed(area) ?
                    count(list, areas.roomFor(area), RefusalCode.AREAS_FULL) : RefusalCode.FRAME_MALFORMED;
                default -> RefusalCode.NONE;
            };
        }
        return code;
    }

    private RefusalCode count(final MessageList list, final int room, final RefusalCode ifFull)
    {
        return room == Integer.MAX_VALUE || added.incrementAndGet(list.templateId()) <= room ?
            RefusalCode.NONE : ifFull;
    }

    /** Wraps the decoder of the present message. Returns the name that it defines; 0 if that is no keyword. */
    private long wrap(final MessageList list)
    {
        final DirectBuffer buffer = list.buffer;
        final int offset = list.offset;
        final MessageHeaderDecoder header = list.header;
        return switch (list.templateId())
        {
            case DeclareGameTypeDecoder.TEMPLATE_ID ->
            {
                attributes.wrapAndApplyHeader(buffer, offset, header);
                yield Keyword.NONE;
            }
            case DefineAssetDecoder.TEMPLATE_ID ->
            {
                asset.wrapAndApplyHeader(buffer, offset, header);
                yield Keyword.NONE;
            }
            case DeclareCollectionDecoder.TEMPLATE_ID ->
                collection.wrapAndApplyHeader(buffer, offset, header).collection();
            case DefineLeaderboardDecoder.TEMPLATE_ID -> board.wrapAndApplyHeader(buffer, offset, header).board();
            case PutQueueDecoder.TEMPLATE_ID -> queue.wrapAndApplyHeader(buffer, offset, header).queue();
            case DefineAreaDecoder.TEMPLATE_ID -> area.wrapAndApplyHeader(buffer, offset, header).area();
            default -> Keyword.NONE;
        };
    }

    /** Adds what the instances of a trial need, and changes nothing for the other instances. */
    void addForTrial(final int version)
    {
        apply(messages.read(bytes.read(VERSION_DECLARATIONS, version)), false);
    }

    /**
     * Applies a version, and deletes the queues and areas that only the replaced version had. Collections, leaderboards
     * and assets stay, as their contents do. A rollback is never refused, so it skips what no longer fits.
     *
     * @param version may be NONE, as may the replaced one.
     */
    void replace(final int version, final int replaced)
    {
        others.read(bytes.read(VERSION_DEFINITIONS, version));
        messages.read(bytes.read(VERSION_DEFINITIONS, replaced));
        while (messages.next())
        {
            final long name = wrap(messages);
            final boolean isKept = defines(others.rewind(), messages.templateId(), name);
            if (!isKept && messages.templateId() == PutQueueDecoder.TEMPLATE_ID)
            {
                matchmaking.delete(name);
            }
            else if (!isKept && messages.templateId() == DefineAreaDecoder.TEMPLATE_ID)
            {
                areas.delete(name);
            }
        }
        apply(messages.read(bytes.read(VERSION_DECLARATIONS, version)), true);
        apply(others.rewind(), true);
    }

    private void apply(final MessageList list, final boolean isCurrent)
    {
        while (list.next())
        {
            wrap(list);
            switch (list.templateId())
            {
                case DeclareGameTypeDecoder.TEMPLATE_ID -> descriptions.declare(attributes, isCurrent);
                case DeclareCollectionDecoder.TEMPLATE_ID -> world.declare(collection, isCurrent);
                case DefineLeaderboardDecoder.TEMPLATE_ID -> declareBoard(board, isCurrent);
                case DefineAssetDecoder.TEMPLATE_ID -> assets.on(null, asset);
                case PutQueueDecoder.TEMPLATE_ID -> defineQueue(queue, isCurrent);
                case DefineAreaDecoder.TEMPLATE_ID -> defineArea(area, isCurrent);
                default ->
                {
                    // The games were added when the version was described.
                }
            }
        }
    }

    private void declareBoard(final DefineLeaderboardDecoder declaration, final boolean isCurrent)
    {
        if (isCurrent || leaderboards.roomFor(declaration) != Integer.MAX_VALUE)
        {
            leaderboards.declare(declaration);
        }
    }

    private void defineQueue(final PutQueueDecoder definition, final boolean isCurrent)
    {
        if (isCurrent)
        {
            matchmaking.define(definition);
        }
    }

    private void defineArea(final DefineAreaDecoder definition, final boolean isCurrent)
    {
        if (isCurrent && areas.roomFor(definition) > 0)
        {
            areas.apply(definition);
        }
    }

    /** True if the classes of a version, which may be NONE, declare a collection or a leaderboard. */
    boolean declares(final int version, final int templateId, final long name)
    {
        return defines(others.read(bytes.read(VERSION_DECLARATIONS, version)), templateId, name);
    }

    private boolean defines(final MessageList list, final int templateId, final long name)
    {
        boolean isFound = false;
        while (!isFound && list.next())
        {
            isFound = list.templateId() == templateId && wrap(list) == name;
        }
        return isFound;
    }
}
