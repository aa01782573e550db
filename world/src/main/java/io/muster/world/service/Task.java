package io.muster.world.service;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.Trigger;
import io.muster.codecs.world.StoreLimits;
import io.muster.codecs.world.Writers;
import io.muster.world.store.Change;
import io.muster.world.store.Document;
import io.muster.world.store.DueNames;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.SortedMap;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Work that must happen after a commit. It is stored with the commit, as a document of its owner, and deleted when
 * it has happened. So it may be done several times, and its receiver recognises the id.
 *
 * @param callId  of the call that has made the work, or 0.
 * @param account the other owner.
 * @param hold    of an offer or a key that a call has reserved; or null.
 * @param delays  the number of times that the work was put off.
 * @param failure of the last attempt; or null.
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
record Task(
    Sort kind,
    long id,
    long callId,
    long timeMs,
    long account,
    String name,
    String text,
    Terms terms,
    Hold hold,
    int delays,
    TaskFailure failure)
{
    static final ObjectMapper JSON = new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    /** The names are stored, so they never change. Each comment names the fields of its kind. */
    enum Sort
    {
        /** Pays what is given from escrow to the account. The text is the reason. */
        CREDIT,

        /** A trade of a game, whose given side is in escrow. The write of the account decides. */
        TRADE,

        /** An offer to the account, with its id as name, which is refunded at its time. */
        OFFER,

        /** Pays the wanted side for the accepted offer of the account with the name, and removes the offer. */
        SETTLE,

        /** Makes the reservation of the key with the name permanent. The account is the owner of the key. */
        CONFIRM,

        /** For the account; the type as name, and its JSON. */
        NOTICE,

        /** The leaderboard as name, and the value as text. */
        SCORE,

        /** The name of the event and the method with a space between them, and the JSON of the fields. */
        EVENT,

        /** Becomes a RUN of the account. */
        SEND,

        /**
         * A call of the owner. The name is its trigger and its name with a space between them; the text its value. The
         * account is the owner that has sent it, or 0. For MATCH_ENDED, the call of the hold is the id of a rated
         * result, or 0.
         */
        RUN,

        /** A SEND, CREDIT or GIFT that the account cannot get. It goes into the owner's inbox, and waits there. */
        RETURNED,

        /** Has the time of the earliest work in the owner's inbox. */
        ALARM,

        /** An instance for the owner. The name is the game, and the word party if so; the text is as in the effect. */
        CREATE,
        /** A question to the shared owner in the account. The name is its record, the text an {@link Asks.Posed}. */
        ASK,
        /** A document for the account. The name is its collection and its name, the text its contents. */
        GIFT,
        /** A GIFT in the inbox of its receiver. The account is its sender, or 0. */
        ARRIVED,
        /** Updates the index. The name is the collection and the owner's key, the text the names of the fields. */
        LIST,
        /** Becomes a RUN of each account. The text is a {@link Visits.Reach}. */
        VISIT,
        /** The name is a host and a record, the text a {@link WebRequests.Outgoing}. */
        REQUEST,
        /** Leaves the sale in the text with the account, which is the owner of its key. */
        PURCHASE,
        /** At the owner of a sale's key: acknowledges the sale, or passes on its refund. */
        FOLLOW,
        /** At that owner, from feature level 8 on: one of the {@link PurchaseChecks} of the sale in the text. */
        CHECK
    }

    /** The two sides of a trade, by asset. */
    record Terms(SortedMap<String, Long> given, SortedMap<String, Long> wanted)
    {
    }

    /** A reservation by a call that has not been confirmed. */
    record Hold(long account, long callId, long timeMs)
    {
    }

    Task
    {
        name = name == null ? "" : name;
        text = text == null ? "" : text;
    }

    /** Creates work that has not failed. */
    Task(
        final Sort kind, final long id, final long callId, final long timeMs, final long account, final String name,
        final String text, final Terms terms, final Hold hold, final int delays)
    {
        this(kind, id, callId, timeMs, account, name, text, terms, hold, delays, null);
    }

    static Task of(final Document document)
    {
        return read(document.contents(), Task.class);
    }

    static <T> T read(final byte[] json, final Class<T> type)
    {
        try
        {
            return JSON.readValue(json, type);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    static <T> T read(final String json, final Class<T> type)
    {
        return read(json.getBytes(UTF_8), type);
    }

    static String textOf(final Object value)
    {
        return new String(bytesOf(value), UTF_8);
    }

    static byte[] bytesOf(final Object value)
    {
        try
        {
            return JSON.writeValueAsBytes(value);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Returns a call of a hook, a timer or a job. */
    static Task run(final long id, final long timeMs, final Trigger trigger, final String name, final String value)
    {
        return new Task(Sort.RUN, id, 0, timeMs, 0, trigger + " " + name, value, null, null, 0);
    }

    /** Returns the payment of some assets of this trade. */
    Task credit(final long receiver, final SortedMap<String, Long> amounts)
    {
        return new Task(Sort.CREDIT, id, callId, timeMs, receiver, "", text, new Terms(amounts, null), null, 0);
    }

    Task with(final Hold newHold, final int newDelays)
    {
        return new Task(kind, id, callId, timeMs, account, name, text, terms, newHold, newDelays, failure);
    }

    /** Returns this work as it is put off. */
    Task after(final TaskFailure newFailure)
    {
        return new Task(kind, id, callId, timeMs, account, name, text, terms, hold, delays + 1, newFailure);
    }

    /** Returns this work with the key of its random numbers. */
    Task keyed(final byte[] key)
    {
        return new Task(kind, id, callId, timeMs, account, name, text, terms, hold, delays,
            new TaskFailure(RefusalCode.NONE, "", 0, timeMs, 0, 0, key));
    }

    /** Returns the name of a call or a send, as in RunCall. */
    String called()
    {
        return name.substring(name.indexOf(' ') + 1);
    }

    /** True for a returned GIFT. Its name begins with a collection, and that of a send with its trigger in capitals. */
    boolean returnsDocument()
    {
        return kind == Sort.RETURNED && terms == null && !Character.isUpperCase(name.charAt(0));
    }

    /** Returns the same contents as new work for another owner. */
    Task as(final Sort newKind, final long newId, final long other)
    {
        return new Task(newKind, newId, callId, timeMs, other, name, text, terms, null, 0);
    }

    String key()
    {
        return keyOf(id);
    }

    static String keyOf(final long id)
    {
        return "w" + Long.toHexString(id);
    }

    /** Returns this work with another text, and without its failures. */
    Task renewed(final String newText)
    {
        return new Task(kind, id, callId, timeMs, account, name, newText, terms, hold, 0);
    }

    /** True if the work waits for a time of its own. All other work follows its commit, in the order of the commits. */
    boolean waits()
    {
        return kind == Sort.RUN || kind == Sort.OFFER || kind == Sort.ALARM || kind == Sort.ASK ||
            kind == Sort.VISIT || kind == Sort.REQUEST || kind == Sort.FOLLOW || kind == Sort.CHECK;
    }

    /** Returns the writer with which this work changes the balances of an account. */
    long writer()
    {
        return Writers.ofWorld(id);
    }

    /** Returns the change that stores this work under a key of its own. */
    Change put(final long dueMs)
    {
        return put(dueMs, key());
    }

    Change put(final long dueMs, final String key)
    {
        return put(StoreLimits.SERVICES, dueMs, key);
    }

    Change put(final long collection, final long dueMs, final String key)
    {
        return Change.put(collection, DueNames.of(dueMs, key), StoreLimits.ANY_VERSION, bytesOf(this));
    }
}
