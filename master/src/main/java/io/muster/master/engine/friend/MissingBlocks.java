package io.muster.master.engine.friend;

import io.muster.codecs.Capability;
import io.muster.codecs.MissingBlocksRecordDecoder;
import io.muster.codecs.match.TextHash;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;

/**
 * The blocks that the master lacks, because their table is full or the store is away. A bit in the user's record says
 * that blocks are missing, and always has room. A Bloom filter narrows down whom they may concern. A user with the bit
 * and without a filter may have blocked any account.
 */
public final class MissingBlocks
{
    /** Further accounts get no filter. */
    private static final int FILTERS_MAX = 4_096;

    private static final TableDefinition FILTERS = new TableDefinition(
        "block-gaps", MissingBlocksRecordDecoder.TEMPLATE_ID, MissingBlocksRecordDecoder.BLOCK_LENGTH)
        .limit(FILTERS_MAX)
        .recordBytes(40)
        .firstLevel(Capability.SANCTIONS.level());
    private static final Field ACCOUNT =
        FILTERS.id("id", MissingBlocksRecordDecoder.accountIdEncodingOffset(), Long.BYTES);
    private static final Field FILTER =
        FILTERS.internal("filter", MissingBlocksRecordDecoder.filterEncodingOffset(), Long.BYTES);

    private final Table table;
    private final UserDirectory users;

    MissingBlocks(final Directories directories)
    {
        table = directories.tables().add(FILTERS);
        users = directories.users();
    }

    /** True if a block of an account against another account may be missing. */
    boolean mayHave(final long accountId, final long blockedId)
    {
        final boolean isPair = accountId != 0 && blockedId != 0 && accountId != blockedId;
        final int user = isPair && table.isInLevel() ? users.byAccount(accountId) : UserDirectory.NONE;
        return user != UserDirectory.NONE && (mayHaveAll(user) || isInFilter(accountId, blockedId));
    }

    /** True if a user may have blocked any account. */
    boolean mayHaveAll(final int user)
    {
        return table.isInLevel() && users.replies().lacksBlocks(user) && table.find(users.accountId(user)) == Slab.NONE;
    }

    /** True if an account has a filter, and the filter matches another account. */
    private boolean isInFilter(final long accountId, final long blockedId)
    {
        final int slot = blockedId == 0 || blockedId == accountId ? Slab.NONE : table.find(accountId);
        return slot != Slab.NONE && matches(table.slab().get(slot, FILTER), blockedId);
    }

    /** True if the field {@code filter} of a record may contain an account. */
    public static boolean matches(final long filter, final long blockedId)
    {
        return (~filter & bitsOf(blockedId)) == 0;
    }

    private static long bitsOf(final long blockedId)
    {
        final long hash = TextHash.mix(blockedId);
        return 1L << hash | 1L << (hash >>> 8) | 1L << (hash >>> 16);
    }

    void add(final int user, final long blockedId)
    {
        int slot = table.find(users.accountId(user));
        if (!users.replies().lacksBlocks(user) && !table.slab().isFull())
        {
            slot = table.allocate();
            table.slab().put(slot, ACCOUNT, users.accountId(user));
            table.link(slot);
        }
        if (slot != Slab.NONE)
        {
            table.slab().put(slot, FILTER, table.slab().get(slot, FILTER) | bitsOf(blockedId));
        }
        users.replies().setLacksBlocks(user, true);
    }

    /** Notes that a user may have blocked any account. */
    void addAll(final int user)
    {
        clear(user);
        users.replies().setLacksBlocks(user, true);
    }

    void clear(final int user)
    {
        if (table.isInLevel() && users.replies().lacksBlocks(user))
        {
            users.replies().setLacksBlocks(user, false);
            final int slot = table.find(users.accountId(user));
            if (slot != Slab.NONE)
            {
                table.remove(slot);
            }
        }
    }
}
