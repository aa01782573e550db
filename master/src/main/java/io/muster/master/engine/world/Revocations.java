package io.muster.master.engine.world;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.RevocationRecordDecoder;
import io.muster.master.engine.index.IndexDefinition;
import io.muster.master.engine.index.UniqueIndex;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import io.muster.master.engine.table.Tables;

/**
 * The accounts whose tokens and keys were revoked lately. A world node may have authenticated a login just before the
 * revocation, and that login reaches the master after it. Later logins are refused by the database of accounts.
 */
final class Revocations
{
    /** Far longer than a session node waits for a login. */
    static final long KEPT_MS = 10 * 60_000;
    /** Beyond this number the oldest revocation is forgotten early. */
    static final int RECORDS_MAX = 16_384;

    private static final TableDefinition REVOCATIONS =
        new TableDefinition("revocations", RevocationRecordDecoder.TEMPLATE_ID, RevocationRecordDecoder.BLOCK_LENGTH)
            .limit(RECORDS_MAX)
            .recordBytes(96)
            .firstLevel(FeatureLevel.WORLD);
    private static final Field ID = REVOCATIONS.id("id", RevocationRecordDecoder.recordIdEncodingOffset(), Long.BYTES);
    private static final Field ACCOUNT = REVOCATIONS.number(
        "account", RevocationRecordDecoder.accountIdEncodingOffset(), Long.BYTES, IndexDefinition.Kind.UNIQUE);
    private static final Field UNTIL_MS =
        REVOCATIONS.internal("until-ms", RevocationRecordDecoder.untilMsEncodingOffset(), Long.BYTES);
    private static final Field KEY_EPOCH =
        REVOCATIONS.number("key-epoch", RevocationRecordDecoder.keyEpochEncodingOffset(), Integer.BYTES);
    private static final Field CODE =
        REVOCATIONS.number("code", RevocationRecordDecoder.codeEncodingOffset(), Short.BYTES);

    private final Table table;
    private final Slab slab;
    private final UniqueIndex byAccount;
    private final LogClock clock;

    Revocations(final Tables tables, final LogClock clock)
    {
        table = tables.add(REVOCATIONS);
        slab = table.slab();
        byAccount = (UniqueIndex)table.index(IndexDefinition.Kind.UNIQUE, ACCOUNT);
        this.clock = clock;
    }

    /** Returns the reason for which a login is no longer valid, or NONE. */
    RefusalCode refusalOf(final long accountId, final int keyEpoch)
    {
        final int slot = byAccount.find(accountId);
        return slot == Slab.NONE || keyEpoch >= slab.get(slot, KEY_EPOCH) ?
            RefusalCode.NONE : RefusalCode.get((int)slab.get(slot, CODE));
    }

    /** Records a revocation, unless the same one or a later one is known. */
    void add(final long accountId, final int keyEpoch, final RefusalCode code)
    {
        final int earlier = byAccount.find(accountId);
        if (earlier != Slab.NONE && slab.get(earlier, KEY_EPOCH) >= keyEpoch)
        {
            return;
        }

        // An earlier record stays without its account, so that the ids have no gaps and the oldest is easy to find.
        if (earlier != Slab.NONE)
        {
            table.put(earlier, ACCOUNT, 0);
        }
        if (slab.isFull())
        {
            table.remove(oldest());
        }
        final int slot = table.allocate();
        slab.put(slot, ID, table.takeId());
        slab.put(slot, ACCOUNT, accountId);
        slab.put(slot, UNTIL_MS, clock.nowMs() + KEPT_MS);
        slab.put(slot, KEY_EPOCH, keyEpoch);
        slab.put(slot, CODE, code.value());
        table.link(slot);
    }

    void removeExpired()
    {
        while (slab.count() > 0 && slab.get(oldest(), UNTIL_MS) <= clock.nowMs())
        {
            table.remove(oldest());
        }
    }

    private int oldest()
    {
        return table.find(table.nextId() - slab.count());
    }
}
