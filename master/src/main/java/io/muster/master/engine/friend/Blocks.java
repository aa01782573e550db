package io.muster.master.engine.friend;

import io.muster.codecs.BlockRecordDecoder;
import io.muster.codecs.BlocksWantedEncoder;
import io.muster.codecs.Capability;
import io.muster.codecs.ClusterSetting;
import io.muster.codecs.MirrorBlocksDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.FriendLimits;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.event.Events;
import io.muster.master.engine.event.OutboxWriter;
import io.muster.master.engine.feature.Feature;
import io.muster.master.engine.feature.Features;
import io.muster.master.engine.index.GroupIndex;
import io.muster.master.engine.index.IndexDefinition;
import io.muster.master.engine.log.RefusalCounts;
import io.muster.master.engine.settings.ClusterSettings;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;

import java.util.Arrays;

/**
 * The blocks of the accounts that are online, for features that must decide without the store. A session node sends the
 * blocks after each login and each change, so they arrive a moment after the user. The blocks of an offline account
 * stay while a feature needs them.
 */
public final class Blocks implements Feature
{
    private static final TableDefinition BLOCKS =
        new TableDefinition("blocks", BlockRecordDecoder.TEMPLATE_ID, BlockRecordDecoder.BLOCK_LENGTH)
            .limit(ClusterSetting.BLOCKS_MAX)
            .recordBytes(72)
            .firstLevel(FeatureLevel.WORLD);
    private static final Field ID = BLOCKS.id("id", BlockRecordDecoder.recordIdEncodingOffset(), Long.BYTES);
    private static final Field ACCOUNT =
        BLOCKS.number("account", BlockRecordDecoder.accountIdEncodingOffset(), Long.BYTES, IndexDefinition.Kind.GROUP);
    private static final Field BLOCKED =
        BLOCKS.number("blocked", BlockRecordDecoder.blockedIdEncodingOffset(), Long.BYTES);

    private final long[] listed = new long[MirrorBlocksDecoder.BlockedDecoder.countMaxValue()];
    private final boolean[] isPresent = new boolean[listed.length];
    private final BlocksWantedEncoder wanted = new BlocksWantedEncoder();
    private final MissingBlocks missing;
    private final OutboxWriter outboxes;
    private final Table table;
    private final Slab slab;
    private final GroupIndex byAccount;
    private final UserDirectory users;
    private final RefusalCounts refusals;
    private final Features features;
    private final NodeDirectory nodes;
    private final ClusterSettings settings;

    /** @param directories receives the table of blocks. */
    public Blocks(final Directories directories, final Events events, final Features features)
    {
        table = directories.tables().add(BLOCKS);
        slab = table.slab();
        byAccount = (GroupIndex)table.index(IndexDefinition.Kind.GROUP, ACCOUNT);
        users = directories.users();
        missing = new MissingBlocks(directories);
        outboxes = events.outboxes();
        refusals = events.refusals();
        this.features = features;
        nodes = directories.nodes();
        settings = directories.settings();
    }

    /** True if either account is online and has blocked the other. The id 0 of a visitor has no blocks. */
    public boolean isBetween(final long accountId, final long otherId)
    {
        return has(accountId, otherId) || has(otherId, accountId);
    }

    /** True if a block between two accounts may be missing. Refuse a request with BLOCKS_UNKNOWN then. */
    public boolean isUnknown(final long accountId, final long otherId)
    {
        return missing.mayHave(accountId, otherId) || missing.mayHave(otherId, accountId);
    }

    /** True if a user may have blocked any account, because the master has neither its blocks nor their filter. */
    public boolean areUnknown(final int user)
    {
        return missing.mayHaveAll(user);
    }

    /** True if an account has blocked another, or if it is online and the master cannot rule that out. */
    public boolean has(final long accountId, final long blockedId)
    {
        int block = byAccount.first(accountId);
        while (block != Slab.NONE && slab.get(block, BLOCKED) != blockedId)
        {
            block = byAccount.next(block);
        }
        return block != Slab.NONE || missing.mayHave(accountId, blockedId);
    }

    /** A block that stays is never removed in between, so a list of several commands leaves no moment without it. */
    void on(final Node from, final MirrorBlocksDecoder command)
    {
        final int user = users.byId(command.userId());
        if (user == UserDirectory.NONE || users.nodeId(user) != from.nodeId() || users.accountId(user) == 0)
        {
            return;
        }

        if (command.total() == FriendLimits.BLOCKS_NOT_LOADED)
        {
            missing.addAll(user);
            return;
        }

        final boolean isLast = command.lastId() == Long.MAX_VALUE;
        if (isLast && command.afterId() == 0)
        {
            missing.clear(user);
        }

        final int count = read(command.blocked());
        removeUnlisted(users.accountId(user), command.afterId(), command.lastId(), count);
        for (int i = 0; i < count; i++)
        {
            if (!isPresent[i])
            {
                add(user, listed[i]);
            }
        }

        if (isLast && byAccount.count(users.accountId(user)) == command.total())
        {
            missing.clear(user);
        }
        else if (isLast && users.replies().lacksBlocks(user))
        {
            askForBlocks(from, user);
        }
    }

    /** Skips ids that are out of order, which a binary search could not find. @return the number of ids. */
    private int read(final MirrorBlocksDecoder.BlockedDecoder blocked)
    {
        int count = 0;
        while (blocked.hasNext())
        {
            final long id = blocked.next().accountId();
            if (id > (count == 0 ? 0 : listed[count - 1]))
            {
                isPresent[count] = false;
                listed[count++] = id;
            }
        }
        return count;
    }

    private void removeUnlisted(final long accountId, final long afterId, final long lastId, final int count)
    {
        int block = byAccount.first(accountId);
        while (block != Slab.NONE)
        {
            final int next = byAccount.next(block);
            final long blockedId = slab.get(block, BLOCKED);
            final int index = Arrays.binarySearch(listed, 0, count, blockedId);
            if (index >= 0)
            {
                isPresent[index] = true;
            }
            else if (blockedId > afterId && blockedId <= lastId)
            {
                table.remove(block);
            }
            block = next;
        }
    }

    /** A block that does not fit still ends the invitations that are open. */
    private void add(final int user, final long blockedId)
    {
        final long accountId = users.accountId(user);
        if (slab.isFull())
        {
            refusals.count(RefusalCode.BLOCKS_FULL);
            if (settings.level().has(Capability.SANCTIONS))
            {
                missing.add(user, blockedId);
            }
        }
        else
        {
            final int block = table.allocate();
            slab.put(block, ID, table.takeId());
            slab.put(block, ACCOUNT, accountId);
            slab.put(block, BLOCKED, blockedId);
            table.link(block);
        }
        features.onBlocked(accountId, blockedId);
    }

    @Override
    public void onUserRemoved(final int user)
    {
        missing.clear(user);
        if (slab.count() > 0 && !isKept(users.accountId(user)))
        {
            removeUnlisted(users.accountId(user), 0, Long.MAX_VALUE, 0);
        }
    }

    /** The blocks of offline accounts leave half of the table to the others. */
    private boolean isKept(final long accountId)
    {
        return settings.level().has(Capability.SANCTIONS) && byAccount.count(accountId) > 0 &&
            slab.count() <= slab.recordsMax() / 2 && features.needsBlocksOf(accountId);
    }

    /** Removes the blocks that were kept for an offline account, if no feature needs them any more. */
    public void release(final long accountId)
    {
        if (byAccount.count(accountId) > 0 && users.byAccount(accountId) == UserDirectory.NONE &&
            !features.needsBlocksOf(accountId))
        {
            removeUnlisted(accountId, 0, Long.MAX_VALUE, 0);
        }
    }

    /**
     * Kept blocks stay until the list of the store replaces them, which may be never. A session node takes a new user
     * to have no blocks in the master, and sends an empty list only if it is asked.
     */
    @Override
    public void onAccountLoggedIn(final int user)
    {
        if (byAccount.count(users.accountId(user)) > 0)
        {
            askForBlocks(nodes.byId(users.nodeId(user)), user);
        }
    }

    private void askForBlocks(final Node session, final int user)
    {
        outboxes.send(session,
            wanted.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header()).userId(users.id(user)).limit());
    }
}
