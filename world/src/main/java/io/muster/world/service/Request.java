package io.muster.world.service;

import io.muster.codecs.Trigger;
import io.muster.codecs.match.TextHash;
import io.muster.codecs.world.Owners;
import io.muster.codecs.world.StoreLimits;
import io.muster.game.limit.CallRules;
import io.muster.world.store.Commit;
import io.muster.world.store.Document;
import io.muster.world.store.NewEntry;
import io.muster.world.store.Retention;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * A call that shall be applied once.
 *
 * @param owner   an account, a shared owner, or {@link Books#CLUSTER}.
 * @param name    as in RunCall.
 * @param list    the list that keeps the first reply, or null.
 * @param receipt the id of the call in that list.
 * @param work    the document of the timer, hook or job, which the call deletes; or null.
 * @param key     of the random numbers of work, which all its attempts share; or null.
 * @param takesParts true if the caller can receive a result that is longer than one message.
 * @param question   of the trigger ASKED, or null.
 * @param configs    the balance data that a player has seen, as in CallService; else empty.
 */
record Request(
    long owner,
    Trigger trigger,
    String name,
    String arguments,
    String list,
    long receipt,
    Document work,
    byte[] key,
    boolean takesParts,
    Asks.Posed question,
    String configs)
{
    /** In the arguments of a timer, separates its value from the response to a request. JSON has no such character. */
    static final String BEFORE_RESPONSE = "\n";

    /** The list with the replies to players. They repeat a call only while they wait for its reply. */
    static final String CALLS = "calls";

    /** The list with the keys of the backend and of hooks. A player cannot push them out. */
    static final String KEYS = "call-keys";

    private static final Retention OF_CALLS = new Retention(256, TimeUnit.DAYS.toMillis(7));
    private static final Retention OF_KEYS = new Retention(1_000_000, TimeUnit.DAYS.toMillis(30));

    /** Creates a request that no player has made. */
    Request(
        final long owner, final Trigger trigger, final String name, final String arguments, final String list,
        final long receipt, final Document work, final byte[] key, final boolean takesParts, final Asks.Posed question)
    {
        this(owner, trigger, name, arguments, list, receipt, work, key, takesParts, question, "");
    }

    /** Returns a request that nobody repeats: a check, or a hook with a document of its own. */
    static Request of(final long owner, final Trigger hook, final String value)
    {
        return new Request(owner, hook, "", value, null, 0, null, null, false, null);
    }

    /** Returns the request for stored work, with the key of its random numbers. */
    static Request of(final long owner, final StoredTask work, final byte[] key)
    {
        return new Request(owner, work.trigger(), work.task().called(), work.task().text(), null, 0, work.document(),
            key, false, null);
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

    /** Returns the arguments as the method gets them. */
    String value()
    {
        return trigger == Trigger.TIMER ? arguments.split(BEFORE_RESPONSE, 2)[0] : arguments;
    }

    /** Returns the key of a shared owner. */
    String keyIn(final Books books)
    {
        return question != null ? question.key() : books.key();
    }

    /** Returns by name the facts that a run gets without wanting them. */
    Map<String, String> factsIn(final Books books)
    {
        final Map<String, String> facts = new TreeMap<>();
        if (Owners.isShared(owner))
        {
            facts.put("owner", keyIn(books));
        }
        if (question != null)
        {
            facts.put("question", question.toFact());
        }
        if (!configs.isEmpty())
        {
            facts.put(CallRules.SEEN_CONFIGS, configs);
        }
        if (value().length() < arguments.length())
        {
            facts.put("response", arguments.substring(value().length() + 1));
        }
        return facts;
    }

    /** True if the caller repeats its key until the call passes. */
    boolean isOfBackend()
    {
        return trigger == Trigger.BACKEND || question != null && question.isOfBackend();
    }

    int resultBytesMax()
    {
        return takesParts ? StoreLimits.RESULT_BYTES_MAX : ResultParts.PART_BYTES_MAX;
    }

    boolean isOfInbox()
    {
        return work != null && work.collection() == StoreLimits.INBOX;
    }

    boolean isCheck()
    {
        return trigger == Trigger.TICKET || trigger == Trigger.NAME || trigger == Trigger.CHAT;
    }
}
