package io.muster.failover.simulation.guild;

import io.muster.codecs.FeedRecordDecoder;
import io.muster.codecs.GuildMemberRecordDecoder;
import io.muster.codecs.GuildRecordDecoder;
import io.muster.codecs.Keyword;
import io.muster.failover.simulation.invariant.Invariant;
import io.muster.failover.simulation.log.LogEntry;
import io.muster.failover.simulation.log.SimulatedReplica;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.Tables;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** After each entry of the log, each guild has exactly one member of rank 0, its leader. An ended guild has none. */
final class OneGuildLeader implements Invariant
{
    private boolean isFeedEmpty = true;

    @Override
    public void onWitnessed(
        final SimulatedReplica replica, final LogEntry entry, final ApplyResult outcome, final ApplyResult expected)
    {
        final Tables tables = replica.engine().tables();
        isFeedEmpty = tables.get(tables.indexOf(FeedRecordDecoder.TEMPLATE_ID)).slab().count() == 0;

        final Map<Long, List<Long>> expectedLeaders = new TreeMap<>();
        final Table guilds = tables.get(tables.indexOf(GuildRecordDecoder.TEMPLATE_ID));
        for (int it = guilds.slab().next(0); it != Slab.NONE; it = guilds.slab().next(it + 1))
        {
            if (valueOf(guilds, it, "leader") != 0)
            {
                expectedLeaders.put(valueOf(guilds, it, "id"), List.of(valueOf(guilds, it, "leader")));
            }
        }
        final Map<Long, List<Long>> leaders = new TreeMap<>();
        final Table members = tables.get(tables.indexOf(GuildMemberRecordDecoder.TEMPLATE_ID));
        for (int it = members.slab().next(0); it != Slab.NONE; it = members.slab().next(it + 1))
        {
            final List<Long> ofGuild =
                leaders.computeIfAbsent(valueOf(members, it, "guild"), (id) -> new ArrayList<>());
            if (valueOf(members, it, "rank") == 0)
            {
                ofGuild.add(valueOf(members, it, "id"));
            }
        }
        if (!leaders.equals(expectedLeaders))
        {
            throw violation("the guilds name the leaders %s, and their members of rank 0 are %s",
                expectedLeaders, leaders);
        }
    }

    private static long valueOf(final Table table, final int slot, final String field)
    {
        return table.slab().get(slot, table.definition().find(Keyword.of(field)).field());
    }

    /** True if the feed was empty after the last witnessed entry. */
    boolean isFeedEmpty()
    {
        return isFeedEmpty;
    }
}
