package io.muster.game.runner;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Something that a call has read or wants done. Fields that a kind does not name are 0 or empty.
 *
 * @param contents UTF-8, except for PUT.
 */
public record CallEffect(Verb kind, String collection, String name, long account, long amount, byte[] contents)
{
    /** The kinds, with the names of the schema. Each comment names the fields of its kind. */
    public enum Verb
    {
        /** The call must run again with a document, or without a collection a balance; all if the name is empty. */
        WANT,

        /** The call has read a document, or all of a collection if the name is empty. */
        READ,

        /** The call has read the balance of a name, or all balances if the name is empty. */
        READ_BALANCE,

        /** Collection, name and contents. */
        PUT,

        /** Collection and name. */
        DELETE,

        /** The asset as name, and a positive or negative amount. */
        ADD,

        /** The receiving account, the asset as name, and the amount. */
        TRANSFER,

        /** The account, the id as name, the time of expiry as amount, and JSON with given and wanted. */
        OFFER,

        /** The offering account, and the id as name. */
        ACCEPT,

        /** The id as name. */
        WITHDRAW,

        /** The key as contents. */
        CLAIM,

        /** The account, the record as name, and its JSON. */
        NOTIFY,

        /** The leaderboard as collection, and the value as amount. */
        SCORE,

        /** The name of the event, and the JSON of its fields. */
        EVENT,

        /** The timer as name, its time as amount, and the record and its JSON with a space between them. */
        SCHEDULE,

        /** The timer as name. */
        CANCEL,

        /** The account or as name the key of a shared owner, and contents as for SCHEDULE. */
        SEND,

        /**
         * The game as name, and the amount 1 for the party. Contents have spaces between them: the record for a
         * failure, the JSON of the attributes, the parameters in Base64, and the JSON of the record.
         */
        CREATE,

        /** The key of a shared owner as name, and contents as for SCHEDULE. */
        ASK,

        /** The asset as name, and the amount that goes with a question or an answer. */
        PAY,

        /** Collection, name, contents and receiver of a document. With 0 it goes with a question or an answer. */
        GIVE,

        /** Goods of a question: the asset as name and the amount, or the collection and name of a PUT. */
        RECEIVE,

        /** The collection whose main document has changed, and the JSON of the names of its listed fields. */
        LIST,

        /** Contents as for SCHEDULE, for all accounts. */
        VISIT,

        /** The host as name. Contents are a record, a space and the JSON of the request with that record's value. */
        REQUEST,

        /** The JSON of a verified purchase. */
        REDEEM
    }

    /** Returns the amounts of an offer. @param side {@code given} or {@code wanted}. */
    public static Map<String, Long> sideOf(final String terms, final String side)
    {
        final Map<String, Long> amounts = new TreeMap<>();
        ((Map<?, ?>)((Map<?, ?>)Json.parse("offer", terms)).get(side))
            .forEach((asset, amount) -> amounts.put((String)asset, ((Number)amount).longValue()));
        return amounts;
    }

    /** Returns the contents as a text. */
    public String text()
    {
        return new String(contents, StandardCharsets.UTF_8);
    }

    @Override
    public String toString()
    {
        return Stream.of(kind.name().toLowerCase(Locale.ROOT).replace('_', ' '),
            collection + (collection.isEmpty() || name.isEmpty() ? "" : "/") + name, amount == 0 ? "" : "" + amount,
            account == 0 ? "" : "account " + account, text())
            .filter((it) -> !it.isEmpty()).collect(Collectors.joining(" "));
    }
}
