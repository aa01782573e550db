package io.muster.world.store;

import io.muster.codecs.world.StoreLimits;

import java.util.Map;

/** The names of the documents in {@link StoreLimits#SERVICES} that wait for a time. They sort by that time. */
public final class DueNames
{
    /** The key of the document that stands for all work in {@link StoreLimits#INBOX}. */
    public static final String ALARM = "w";

    private static final int DIGITS = 13;

    private DueNames()
    {
    }

    /** @param key unique among the waiting documents of an owner; at most 34 bytes. */
    public static String of(final long dueMs, final String key)
    {
        return digitsOf(dueMs) + " " + key;
    }

    /** Returns a text above the names that are due before a time, and below all other names. */
    static String digitsOf(final long timeMs)
    {
        final String digits = Long.toString(timeMs);
        return "0".repeat(DIGITS - digits.length()) + digits;
    }

    /** Returns the time at which a document is due, or {@link Long#MAX_VALUE} if it is no such document. */
    public static long dueMsOf(final long collection, final String name)
    {
        return collection == StoreLimits.SERVICES && Character.isDigit(name.charAt(0)) ?
            Long.parseLong(name.substring(0, DIGITS)) : Long.MAX_VALUE;
    }

    /** True if a document with a due time is an alarm. */
    public static boolean isAlarm(final Document document)
    {
        return keyOf(document.name()).equals(ALARM);
    }

    public static String keyOf(final String name)
    {
        return name.substring(DIGITS + 1);
    }

    /** Returns the earliest time of some documents, of which a null value is a deletion. */
    static long firstMsOf(final Map<DocumentKey, DocumentRow> documents)
    {
        return documents.entrySet().stream().filter((it) -> it.getValue() != null)
            .mapToLong((it) -> dueMsOf(it.getKey().collection(), it.getKey().name())).min().orElse(Long.MAX_VALUE);
    }
}
