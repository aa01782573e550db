package io.muster.master.engine.event;

import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.log.RefusalCounts;
import io.muster.master.engine.mailbox.Mailboxes;

/** The output of an engine: events for nodes, and messages for players. */
public final class Events
{
    private final RefusalCounts refusals = new RefusalCounts();
    private final OutboxWriter outboxes;
    private final MailboxEvents mailboxes;
    private final PlayerMessages players;
    private final NodeEvents nodes;
    private final UserEvents users;
    private final GameEvents games;

    /** @param directories receives the table of mailboxes. */
    public Events(final Directories directories)
    {
        outboxes = new OutboxWriter(directories.settings().level());
        mailboxes = new MailboxEvents(new Mailboxes(directories.tables()), directories, outboxes);
        players = new PlayerMessages(mailboxes, directories, refusals);
        nodes = new NodeEvents(outboxes);
        users = new UserEvents(directories, players, mailboxes, outboxes, refusals);
        games = new GameEvents(directories, outboxes);
    }

    /** Returns the one way to answer or notify a player. */
    public PlayerMessages players()
    {
        return players;
    }

    /** Returns the one way to send an event to a node. */
    public OutboxWriter outboxes()
    {
        return outboxes;
    }

    /** Returns the events about nodes and their links. */
    public NodeEvents nodes()
    {
        return nodes;
    }

    /** Returns the events about users, for session nodes. */
    public UserEvents users()
    {
        return users;
    }

    /** Returns the events about instances and seats, for game nodes. */
    public GameEvents games()
    {
        return games;
    }

    /** Returns the acknowledgement and resending of the messages for players. */
    public MailboxEvents mailboxes()
    {
        return mailboxes;
    }

    /** Returns the counts of refusals. They are not replicated. */
    public RefusalCounts refusals()
    {
        return refusals;
    }
}
