package io.muster.world.service;

import io.muster.codecs.Trigger;
import io.muster.codecs.match.TextHash;
import io.muster.codecs.world.StoreLimits;
import io.muster.world.store.Commit;
import io.muster.world.store.Document;
import io.muster.world.store.NewEntry;
import io.muster.world.store.Retention;

import java.util.concurrent.TimeUnit;

/**
 * A call that shall be applied once.
 *
 * @param owner   an account, or {@link Books#CLUSTER}.
 * @param name    as in RunCall.
 * @param list    the list that keeps the first reply, or null.
 * @param receipt the id of the call in that list.
 * @param work    the document of the timer, hook or job, which the call deletes; or null.
 * @param takesParts true if the caller can receive a result that is longer than one message.
 */
record Request(
    long owner,
    Trigger trigger,
    String name,
    String arguments,
    String list,
    long receipt,
    Document work,
    boolean takesParts)
{
    /** The list with the replies to players. They repeat a call only while they wait for its reply. */
    static final String CALLS = "calls";

    /** The list with the keys of the backend and of hooks. A player cannot push them out. */
    static final String KEYS = "call-keys";

    private static final Retention OF_CALLS = new Retention(256, TimeUnit.DAYS.toMillis(7));
    private static final Retention OF_KEYS = new Retention(1_000_000, TimeUnit.DAYS.toMillis(30));

    /** Creates a request that is not of a player. */
    Request(
        final long owner,
        final Trigger trigger,
        final String name,
        final String arguments,
        final String list,
        final long receipt,
        final Document work)
    {
        this(owner, trigger, name, arguments, list, receipt, work, trigger == Trigger.BACKEND);
    }

    /** Returns a request that nobody repeats: a check, or a hook with a document of its own. */
    static Request of(final long owner, final Trigger hook, final String value)
    {
        return new Request(owner, hook, "", value, null, 0, null);
    }

    static Commit.Receipt receiptOf(final String list, final long id, final byte[] contents)
    {
        return new Commit.Receipt(list, list.equals(CALLS) ? OF_CALLS : OF_KEYS, new NewEntry(id, contents));
    }

    /** Returns the number by which a repeat is compared with the first call. */
    long digest()
    {
        return TextHash.of(name + " " + arguments);
    }

    int resultBytesMax()
    {
        return takesParts ? StoreLimits.RESULT_BYTES_MAX : ResultParts.PART_BYTES_MAX;
    }

    boolean isCheck()
    {
        return trigger == Trigger.TICKET || trigger == Trigger.NAME || trigger == Trigger.CHAT;
    }
}
