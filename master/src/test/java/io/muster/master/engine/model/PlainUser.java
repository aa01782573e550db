package io.muster.master.engine.model;

/** A user in the model. */
final class PlainUser
{
    final long id;
    final int slot;
    long clientId;
    final String name;
    PlainNode session;
    long connectionId;
    long detachedMs;
    /** Sorts the users of a session node, or the detached users. */
    long attachedSince;
    int attachment;
    int keyGeneration;
    long requestSeq;
    /** The time up to which the user has used its rate of Creates. */
    long createsUntilMs;
    long eventSeq;
    PlainInstance instance;
    int seat;
    boolean isAccepted;
    /** The Create or Join that waits for its game, or 0. */
    long seatRequestSeq;
    final PlainMailbox mailbox = new PlainMailbox(this);

    PlainUser(final long id, final int slot, final long clientId, final String name)
    {
        this.id = id;
        this.slot = slot;
        this.clientId = clientId;
        this.name = name;
    }

    boolean isSeated()
    {
        return instance != null && isAccepted && instance.isRunning;
    }

    boolean isPending()
    {
        return instance != null && !isSeated();
    }

    String entered(final boolean isResumed)
    {
        final PlainInstance in = isSeated() ? instance : null;
        return "UserEntered " + connectionId + " user " + id + " request " + requestSeq + " event " + eventSeq +
            " in " + (in == null ? 0 : in.id) + " on " + (in == null ? 0 : in.node.id) +
            " attachment " + attachment + " " + (in == null ? "" : in.game) +
            " seat " + (in == null ? "0/0" : seat + "/" + in.users.length) +
            " resumed " + (isResumed ? "TRUE" : "FALSE");
    }

    void send(final String event)
    {
        if (session != null)
        {
            session.send(event);
        }
    }
}
