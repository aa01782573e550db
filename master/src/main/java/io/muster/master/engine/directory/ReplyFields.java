package io.muster.master.engine.directory;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.ReplyKind;
import io.muster.codecs.SeatReason;
import io.muster.master.engine.log.RefusalCounts;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;

import java.util.List;

/**
 * The fields of a user's record about replies to its requests and about its mailbox.
 * <p>
 * In schema versions 0 and 1 the same fields contained the last reply and the latest lost seat. Some methods read these
 * values after a restore, until {@link #clearLegacy}.
 */
public final class ReplyFields
{
    /** The bit of {@link UserFields#REPLY_SEAT} for a user whose blocks the master lacks. */
    public static final int LACKS_BLOCKS = 2;

    private static final int SENDS_ACKS = 1;
    private static final List<Field> KEPT = List.of(
        UserFields.REPLY_KIND,
        UserFields.REPLY_SEQ,
        UserFields.REPLY_INSTANCE,
        UserFields.REPLY_EVENT,
        UserFields.REPLY_TYPE,
        UserFields.REPLY_CODE,
        UserFields.REPLY_SEAT,
        UserFields.REPLY_SEATS_MAX,
        UserFields.FACT_SEQ,
        UserFields.FACT_INSTANCE,
        UserFields.FACT_REASON);

    private final Slab slab;

    ReplyFields(final Slab slab)
    {
        this.slab = slab;
    }

    /** Sets the request that waits for its game, or 0. */
    public void setSeatRequest(final int user, final long requestSeq)
    {
        slab.put(user, UserFields.REPLY_SEQ, requestSeq);
    }

    /** Returns the request that waits for its game, or 0. */
    public long seatRequestSeq(final int user)
    {
        return slab.get(user, UserFields.REPLY_SEQ);
    }

    /** Returns the time up to which the user has used its rate of Creates, by the log's clock. */
    public long createsUntilMs(final int user)
    {
        return slab.get(user, UserFields.CREATES_UNTIL_MS);
    }

    /** Sets the time up to which the user has used its rate of Creates. */
    public void setCreatesUntilMs(final int user, final long untilMs)
    {
        slab.put(user, UserFields.CREATES_UNTIL_MS, untilMs);
    }

    /** Notes that the player has sent EventAck, and thus will acknowledge all messages. */
    public void setSendsAcks(final int user)
    {
        slab.put(user, UserFields.REPLY_SEAT, slab.get(user, UserFields.REPLY_SEAT) | SENDS_ACKS);
    }

    /** True if the player has ever sent EventAck. */
    public boolean sendsAcks(final int user)
    {
        return (slab.get(user, UserFields.REPLY_SEAT) & SENDS_ACKS) != 0;
    }

    /** Notes if the master lacks blocks of the user. The bit shares a byte, because the record has no free byte. */
    public void setLacksBlocks(final int user, final boolean lacksBlocks)
    {
        slab.put(user, UserFields.REPLY_SEAT,
            slab.get(user, UserFields.REPLY_SEAT) & ~LACKS_BLOCKS | (lacksBlocks ? LACKS_BLOCKS : 0));
    }

    /** True if the master lacks blocks of the user. */
    public boolean lacksBlocks(final int user)
    {
        return (slab.get(user, UserFields.REPLY_SEAT) & LACKS_BLOCKS) != 0;
    }

    /** Sets the event number of Resync after messages were dropped, or 0 once the user has received it. */
    public void setResync(final int user, final long eventSeq)
    {
        slab.put(user, UserFields.FACT_SEQ, eventSeq);
        slab.put(user, UserFields.FACT_INSTANCE, eventSeq == 0 ? 0 : slab.get(user, UserFields.REQUEST_SEQ));
    }

    /** Returns the event number of Resync, or 0. */
    public long resyncSeq(final int user)
    {
        return slab.get(user, UserFields.FACT_SEQ);
    }

    /** Returns the last request that was applied before messages were dropped. */
    public long resyncRequestSeq(final int user)
    {
        return slab.get(user, UserFields.FACT_INSTANCE);
    }

    /** Notes if the user has messages in its mailbox, so that nobody has to search for them. */
    public void setHasMailbox(final int user, final boolean hasMailbox)
    {
        slab.put(user, UserFields.FACT_REASON, hasMailbox ? 1 : 0);
    }

    /** True if the user has messages in its mailbox. */
    public boolean hasMailbox(final int user)
    {
        return slab.get(user, UserFields.FACT_REASON) != 0;
    }

    /** Returns the kind of the reply to the last request. */
    public ReplyKind legacyKind(final int user)
    {
        return ReplyKind.get((short)slab.get(user, UserFields.REPLY_KIND));
    }

    /** Returns the event number of the reply, or 0 if there is none. */
    public long legacySeq(final int user)
    {
        return legacyKind(user) == ReplyKind.NONE ? 0 : slab.get(user, UserFields.REPLY_SEQ);
    }

    /** Returns the instance of the seat that was granted or left. */
    public long legacyInstanceId(final int user)
    {
        return slab.get(user, UserFields.REPLY_INSTANCE);
    }

    /** Returns the number of the game type of that instance. */
    public int legacyType(final int user)
    {
        return (int)slab.get(user, UserFields.REPLY_TYPE);
    }

    /** Returns the reason for which the request was refused. */
    public RefusalCode legacyCode(final int user)
    {
        return RefusalCounts.codeOf((int)slab.get(user, UserFields.REPLY_CODE), RefusalCode.NONE);
    }

    /** Returns the seat that was granted. */
    public int legacySeat(final int user)
    {
        return (int)slab.get(user, UserFields.REPLY_SEAT);
    }

    /** Returns the seats of the instance. */
    public int legacySeatsMax(final int user)
    {
        return (int)slab.get(user, UserFields.REPLY_SEATS_MAX);
    }

    /** Returns the event number of the latest lost seat, or 0. */
    public long legacyFactSeq(final int user)
    {
        return slab.get(user, UserFields.FACT_SEQ);
    }

    /** Returns the instance of the lost seat. */
    public long legacyFactInstanceId(final int user)
    {
        return slab.get(user, UserFields.FACT_INSTANCE);
    }

    /** Returns the reason for which the seat was lost. */
    public SeatReason legacyFactReason(final int user)
    {
        return SeatReason.get((short)slab.get(user, UserFields.FACT_REASON));
    }

    /** Clears the fields of earlier versions. */
    public void clearLegacy(final int user)
    {
        KEPT.forEach((field) -> slab.put(user, field, 0));
    }
}
