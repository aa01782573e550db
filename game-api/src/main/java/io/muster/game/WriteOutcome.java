package io.muster.game;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The final result of a {@link Stage#write write}. Immutable. A write that is refused has changed nothing.
 *
 * @param number    the number that the write returned.
 * @param accountId the account of the write; 0 for a visitor.
 * @param version   the new version of each document that the write has stored; 0 if it has stored none.
 * @param balances  the present amounts of the currencies and items that the write names, in the order of their names.
 *                  Empty if the write was refused before the balances were read.
 */
public record WriteOutcome(long number, long accountId, Cause cause, long version, Map<String, Long> balances)
{
    /** The classes of outcomes. */
    public enum Result
    {
        /** All changes are in the database. */
        STORED,
        /** A document has another version than the expected one. */
        CONFLICT,
        /** The player has left, and its documents belong to a later seat. */
        FENCED,
        /** The write was refused for another {@link Cause}. */
        REFUSED,

        /** The write was stored or refused, but the host does not know which: see {@link Cause#OUTCOME_LOST}. */
        UNKNOWN
    }

    /** The reason for which a write was not stored. Later versions may add values. */
    public enum Cause
    {
        /** The write is stored. */
        NONE,
        /** The player is a visitor. */
        ACCOUNT_REQUIRED,
        /** A document has another version than the expected one. */
        VERSION_CONFLICT,
        /** The write changes a document, and a later seat holds the documents. */
        SEAT_FENCED,
        /** A balance would fall below zero. */
        BALANCE_TOO_LOW,
        /** A balance would exceed {@link Change#AMOUNT_MAX}. */
        BALANCE_TOO_HIGH,
        /** A document is longer than its collection allows. */
        DOCUMENT_TOO_LARGE,
        /** The write exceeds {@link Stage#WRITE_CHANGES_MAX} or {@link Stage#WRITE_BYTES_MAX}. */
        PAYLOAD_TOO_LARGE,
        /** A name, a reason, an amount or a version is not valid, or the write is empty. */
        WRITE_MALFORMED,
        /** The account has had no seat in this instance, or so many accounts have left since that it is forgotten. */
        OWNER_FOREIGN,
        /** The account would exceed 1,024 documents, 1 MiB of documents or 8,192 balances. */
        OWNER_FULL,
        /** The account was deleted. */
        OWNER_DELETED,
        /** The database has rejected the write, and an operator has skipped it. */
        STORE_REJECTED,

        /**
         * The instance has changed its node while this write and a later one of the same account were on their way.
         * The write was stored or refused once, and must not be repeated. The balances are the present ones.
         */
        OUTCOME_LOST
    }

    /** Copies and sorts the balances. */
    public WriteOutcome
    {
        balances = Collections.unmodifiableMap(new TreeMap<>(balances));
    }

    /** Returns the outcome of a write that has not reached the balances. */
    public static WriteOutcome refused(final long number, final long accountId, final Cause cause)
    {
        return new WriteOutcome(number, accountId, cause, 0, Map.of());
    }

    /** True if all changes are in the database. */
    public boolean isStored()
    {
        return cause == Cause.NONE;
    }

    public Result result()
    {
        return switch (cause)
        {
            case NONE -> Result.STORED;
            case VERSION_CONFLICT -> Result.CONFLICT;
            case SEAT_FENCED -> Result.FENCED;
            case OUTCOME_LOST -> Result.UNKNOWN;
            default -> Result.REFUSED;
        };
    }

    /** Returns the amount of a currency or an item in {@link #balances}; 0 if it is not there. */
    public long balance(final String asset)
    {
        return balances.getOrDefault(asset, 0L);
    }
}
