package io.muster.master.engine.asset;

import io.muster.codecs.AssetDefinedEncoder;
import io.muster.codecs.AssetRecordDecoder;
import io.muster.codecs.BalancesReportedEncoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.Capability;
import io.muster.codecs.DefineAssetDecoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ReportBalancesDecoder;
import io.muster.codecs.world.AssetIds;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.PlayerName;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.event.Events;
import io.muster.master.engine.event.OutboxWriter;
import io.muster.master.engine.log.RefusalCounts;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.slab.TextKey;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Keeps the assets that games and operators have defined, and passes on the reports of changed balances. */
public final class Assets
{
    /** A further asset is refused with ASSETS_FULL, and so is not tradable. */
    static final int ASSETS_MAX = 2_000;

    private static final TableDefinition ASSETS =
        new TableDefinition("assets", AssetRecordDecoder.TEMPLATE_ID, AssetRecordDecoder.BLOCK_LENGTH)
        .limit(ASSETS_MAX)
        .recordBytes(128)
        .firstLevel(Capability.ASSETS.level());
    private static final Field ID = ASSETS.id("id", AssetRecordDecoder.assetIdEncodingOffset(), Long.BYTES);
    private static final Field NAME =
        ASSETS.text("name", AssetRecordDecoder.nameEncodingOffset(), AssetRecordDecoder.nameEncodingLength());
    private static final Field IS_TRADABLE = ASSETS.flag("tradable", AssetRecordDecoder.isTradableEncodingOffset());

    private final AssetDefinedEncoder defined = new AssetDefinedEncoder();
    private final BalancesReportedEncoder reported = new BalancesReportedEncoder();
    private final UnsafeBuffer given = new UnsafeBuffer(0, 0);
    private final Directories directories;
    private final Table table;
    private final Slab slab;
    private final OutboxWriter outboxes;
    private final RefusalCounts refusals;

    /** @param directories receives the table of assets. */
    public Assets(final Directories directories, final Events events)
    {
        this.directories = directories;
        table = directories.tables().add(ASSETS);
        slab = table.slab();
        outboxes = events.outboxes();
        refusals = events.refusals();
    }

    /** True if players may move an asset. Through level 7 each asset moves in a cluster that is not strict. */
    public boolean mayMove(final DirectBuffer name)
    {
        final int asset = table.find(AssetIds.of(name));
        return !directories.settings().isStrict() ||
            asset != Slab.NONE && hasName(asset, name) && slab.get(asset, IS_TRADABLE) == 1;
    }

    /** Returns the number of assets that can be added; {@link Integer#MAX_VALUE} if this one exists. */
    public int roomFor(final DefineAssetDecoder declaration)
    {
        declaration.wrapAsset(given);
        return table.find(AssetIds.of(given)) == Slab.NONE ? slab.room() : Integer.MAX_VALUE;
    }

    /**
     * Each start of a game node repeats its declarations, so they must not undo the decision of an operator.
     *
     * @param from null for the declaration of a version.
     */
    public void on(final Node from, final DefineAssetDecoder command)
    {
        command.wrapAsset(given);
        final boolean isOfOperator = from != null && from.kind() == NodeKind.WORLD;
        final int known = table.find(AssetIds.of(given));
        final RefusalCode code = refusalOf(known);
        if (code != RefusalCode.NONE)
        {
            refusals.count(code);
        }
        else if (known == Slab.NONE || isOfOperator)
        {
            slab.put(known == Slab.NONE ? add() : known, IS_TRADABLE, command.isTradable() == BooleanType.TRUE ? 1 : 0);
        }
        if (isOfOperator)
        {
            outboxes.send(from, defined.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
                .commandId(command.commandId()).code(code).limit());
        }
    }

    private RefusalCode refusalOf(final int known)
    {
        if (given.capacity() == 0 || !PlayerName.isText(given))
        {
            return RefusalCode.WRITE_MALFORMED;
        }
        final boolean hasRoom = known == Slab.NONE ? !slab.isFull() : hasName(known, given);
        return hasRoom ? RefusalCode.NONE : RefusalCode.ASSETS_FULL;
    }

    private int add()
    {
        final int asset = table.allocate();
        slab.put(asset, ID, AssetIds.of(given));
        slab.putText(asset, NAME, given, 0, given.capacity());
        table.link(asset);
        return asset;
    }

    private boolean hasName(final int asset, final DirectBuffer name)
    {
        for (int at = 0; at < NAME.bytes(); at += Long.BYTES)
        {
            if (slab.getLong(asset, NAME.offset() + at) != TextKey.word(name, 0, name.capacity(), at))
            {
                return false;
            }
        }
        return true;
    }

    /**
     * Passes a report on. A detached player reads its balances when it returns. A game node also polls, so a node that
     * is behind is spared.
     */
    public void on(final ReportBalancesDecoder command)
    {
        final UserDirectory users = directories.users();
        final int user = users.byAccount(command.accountId());
        if (user == UserDirectory.NONE)
        {
            return;
        }
        reported.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
            .userId(users.id(user)).accountId(command.accountId()).lastEntry(command.lastEntry());
        if (!users.isDetached(user))
        {
            outboxes.send(directories.nodes().byId(users.nodeId(user)), reported.limit());
        }
        if (users.instanceId(user) != 0)
        {
            final InstanceDirectory instances = directories.instances();
            final Node game = directories.nodes().byId(instances.nodeId(instances.byId(users.instanceId(user))));
            if (game.isResponsive())
            {
                outboxes.send(game, reported.limit());
            }
        }
    }
}
