package io.muster.master.engine.queue;

import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.event.MailboxEvents;
import io.muster.master.engine.event.OutboxWriter;
import io.muster.master.engine.log.LogClock;

/** The state of matchmaking in the master. */
public final class Matchmaking
{
    public final StoredBytes bytes;
    public final QueueDirectory queues;
    public final QueueCommands queueCommands;
    public final TicketEpochs tickets;
    public final MatchDirectory matches;
    public final ResultLog results;

    public Matchmaking(final Directories directories, final MailboxEvents mailboxes, final OutboxWriter outboxes,
        final LogClock clock)
    {
        bytes = new StoredBytes(directories.tables());
        queues = new QueueDirectory(directories, bytes, outboxes, clock);
        queueCommands = new QueueCommands(queues, directories.nodes());
        tickets = new TicketEpochs(directories, queues, mailboxes, outboxes);
        matches = new MatchDirectory(directories, bytes, outboxes, clock);
        results = new ResultLog(directories, outboxes);
    }

    public void tick()
    {
        queueCommands.tick();
        matches.tick();
    }
}
