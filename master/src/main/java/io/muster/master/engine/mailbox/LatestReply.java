package io.muster.master.engine.mailbox;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.ReplyKind;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.directory.UserFields;
import io.muster.master.engine.log.RefusalCounts;
import io.muster.master.engine.slab.Slab;

/**
 * The latest reply to each user, until the user has acknowledged it. It is stored in fields of the user's record: most
 * players have no other message, and a record in a mailbox costs several times as much.
 */
public final class LatestReply
{
    private final Slab slab;

    public LatestReply(final UserDirectory users)
    {
        slab = users.table().slab();
    }

    /** Stores that the user was granted the seat that it has now. @param type the number of the game type. */
    public void setSeated(
        final int user, final long requestSeq, final long eventSeq, final int type, final int seatsMax)
    {
        slab.put(user, UserFields.REPLY_TYPE, type);
        slab.put(user, UserFields.REPLY_SEATS_MAX, seatsMax);
        slab.put(user, UserFields.REPLY_CODE, slab.get(user, UserFields.SEAT));
        set(user, ReplyKind.SEATED, requestSeq, eventSeq, slab.get(user, UserFields.INSTANCE));
    }

    /** Stores that the user has left an instance. */
    public void setLeft(final int user, final long requestSeq, final long eventSeq, final long instanceId)
    {
        set(user, ReplyKind.LEFT, requestSeq, eventSeq, instanceId);
    }

    /** Stores a refusal. */
    public void setRefused(final int user, final long requestSeq, final long eventSeq, final RefusalCode code)
    {
        slab.put(user, UserFields.REPLY_CODE, code.value());
        set(user, ReplyKind.REFUSED, requestSeq, eventSeq, 0);
    }

    /** The lower half of the event number is enough: it is close to the user's latest one. */
    private void set(
        final int user, final ReplyKind kind, final long requestSeq, final long eventSeq, final long instanceId)
    {
        slab.put(user, UserFields.REPLY_KIND, kind.value());
        slab.put(user, UserFields.REPLY_REQUEST, requestSeq);
        slab.put(user, UserFields.REPLY_INSTANCE, instanceId);
        slab.put(user, UserFields.REPLY_EVENT, (int)eventSeq);
    }

    /** Removes the reply. */
    public void clear(final int user)
    {
        slab.put(user, UserFields.REPLY_KIND, ReplyKind.NONE.value());
    }

    /** True if there is a reply that the user has not acknowledged. */
    public boolean isStored(final int user)
    {
        return slab.get(user, UserFields.REPLY_KIND) != ReplyKind.NONE.value();
    }

    /** Returns the kind of the reply, or NONE. */
    public ReplyKind kind(final int user)
    {
        return ReplyKind.get((short)slab.get(user, UserFields.REPLY_KIND));
    }

    /** Returns the request to which the reply belongs. */
    public long requestSeq(final int user)
    {
        return slab.get(user, UserFields.REPLY_REQUEST);
    }

    /** Returns the event number of the reply. */
    public long eventSeq(final int user)
    {
        final long latest = slab.get(user, UserFields.EVENT_SEQ);
        return latest - ((int)latest - (int)slab.get(user, UserFields.REPLY_EVENT));
    }

    /** Returns the instance that the user has joined or left. */
    public long instanceId(final int user)
    {
        return slab.get(user, UserFields.REPLY_INSTANCE);
    }

    /** Returns the number of the game type of the granted seat. */
    public int type(final int user)
    {
        return (int)slab.get(user, UserFields.REPLY_TYPE);
    }

    /** Returns the granted seat. */
    public int seat(final int user)
    {
        return (int)slab.get(user, UserFields.REPLY_CODE);
    }

    /** Returns the number of seats of the instance. */
    public int seatsMax(final int user)
    {
        return (int)slab.get(user, UserFields.REPLY_SEATS_MAX);
    }

    /** Returns the reason of a refusal. */
    public RefusalCode code(final int user)
    {
        return RefusalCounts.codeOf((int)slab.get(user, UserFields.REPLY_CODE), RefusalCode.NONE);
    }
}
