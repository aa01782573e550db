package io.muster.master.engine.table;

import io.muster.codecs.ClusterSetting;
import io.muster.master.engine.index.GroupIndex;
import io.muster.master.engine.index.IndexDefinition;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Field;

/** Parties, as an example of a new directory: the definition and the operations for commands in one class. */
final class ExampleDirectory
{
    private static final TableDefinition PARTIES = new TableDefinition("parties", 9_999, 24)
        .limit(ClusterSetting.USERS_MAX)
        .recordBytes(80)
        .firstLevel(FeatureLevel.FIRST);
    private static final Field ID = PARTIES.id("id", 0, Long.BYTES);
    private static final Field LEADER = PARTIES.number("leader", 8, Long.BYTES, IndexDefinition.Kind.GROUP);
    private static final Field RATING = PARTIES.number("rating", 16, Integer.BYTES, IndexDefinition.Kind.SORTED);

    private final Table table;
    private final GroupIndex byLeader;

    ExampleDirectory(final Tables tables)
    {
        table = tables.add(PARTIES);
        byLeader = (GroupIndex)table.index(IndexDefinition.Kind.GROUP, LEADER);
    }

    int open(final long leader, final int rating)
    {
        final int party = table.allocate();
        table.slab().put(party, ID, table.takeId());
        table.slab().put(party, LEADER, leader);
        table.slab().put(party, RATING, rating);
        table.link(party);
        return party;
    }

    void close(final int party)
    {
        table.remove(party);
    }

    Table table()
    {
        return table;
    }

    int ledBy(final long leader)
    {
        return byLeader.first(leader);
    }
}
