package io.muster.failover.simulation.party;

import io.muster.failover.simulation.invariant.Invariant;
import io.muster.failover.simulation.log.LogEntry;
import io.muster.failover.simulation.log.SimulatedReplica;
import io.muster.failover.simulation.model.MasterModel;
import io.muster.failover.simulation.scan.TableScan;
import io.muster.master.engine.command.ApplyResult;

/** After each entry every party has one leader among its members, and every member has a user and a party. */
final class OnePartyLeader implements Invariant
{
    private MasterModel model;
    private TableScan parties;
    private TableScan members;

    @Override
    public void onStart(final MasterModel newModel)
    {
        model = newModel;
        parties = new TableScan(model.engine(), "parties");
        members = new TableScan(model.engine(), "party-users");
    }

    @Override
    public void onWitnessed(
        final SimulatedReplica replica, final LogEntry entry, final ApplyResult outcome, final ApplyResult expected)
    {
        for (final long partyId : parties.ids())
        {
            if (members.get(parties.get(partyId, "leader"), "party") != partyId)
            {
                throw violation("after %s the leader of party %d is none of its members", entry, partyId);
            }
        }
        for (final long userId : members.ids())
        {
            if (model.user(userId) == null || parties.get(members.get(userId, "party"), "id") == 0)
            {
                throw violation("after %s member %d has no user or no party", entry, userId);
            }
        }
    }
}
