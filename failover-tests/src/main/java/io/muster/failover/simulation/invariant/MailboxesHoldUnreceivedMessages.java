package io.muster.failover.simulation.invariant;

import io.muster.failover.simulation.log.LogEntry;
import io.muster.failover.simulation.log.SimulatedReplica;
import io.muster.failover.simulation.model.MasterModel;

/** Mailboxes have exactly the messages that existing users have not received. */
final class MailboxesHoldUnreceivedMessages implements Invariant
{
    private MasterModel model;

    @Override
    public void onStart(final MasterModel newModel)
    {
        model = newModel;
    }

    @Override
    public void onFullCheck(final SimulatedReplica replica, final LogEntry entry)
    {
        final int records = replica.engine().mailboxRecords();
        if (records != model.mailboxRecords())
        {
            throw violation("after %s mailboxes have %d records, not %d",
                entry, records, model.mailboxRecords());
        }
    }
}
