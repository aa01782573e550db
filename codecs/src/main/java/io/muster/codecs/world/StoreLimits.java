package io.muster.codecs.world;

import io.muster.codecs.Keyword;

/** The limits of the store, and the numbers with a fixed meaning in its messages. */
public final class StoreLimits
{
    /** Bytes of a document. A longer one is refused with DOCUMENT_TOO_LARGE. */
    public static final int DOCUMENT_BYTES_MAX = 65_536;
    /** Bytes of the name of a document or an asset, and of a reason. A longer one is refused with WRITE_MALFORMED. */
    public static final int NAME_BYTES_MAX = 48;
    /** Changes of one write. */
    public static final int CHANGES_MAX = 32;
    /** Bytes of a message to or from a world node. It fits into a publication with a term of 1 MiB. */
    public static final int MESSAGE_BYTES_MAX = 120 * 1024;
    /**
     * Documents of one owner. A write beyond this limit or the next two is refused with OWNER_FULL. The documents of
     * {@link #RATINGS}, {@link #FRIENDS} and {@link #SERVICES} do not count.
     */
    public static final int OWNER_DOCUMENTS_MAX = 1_024;
    /** Bytes of all documents of one owner. */
    public static final int OWNER_BYTES_MAX = 1 << 20;
    /** Balances that are not zero, of a guild. */
    public static final int OWNER_BALANCES_MAX = 512;

    /** Balances of one account that are not zero. */
    public static final int ACCOUNT_BALANCES_MAX = 8_192;

    /** Timers and offers of one owner. A call that adds one beyond it gets OWNER_FULL. */
    public static final int OWNER_TIMERS_MAX = 256;

    /** Bytes of the JSON of the result of a call. A call with a longer result is refused with PAYLOAD_TOO_LARGE. */
    public static final int RESULT_BYTES_MAX = 512 * 1024;
    /** A balance, which JavaScript must hold exactly. A higher one is refused with BALANCE_TOO_HIGH. */
    public static final long BALANCE_MAX = (1L << 53) - 1;
    /** The expected version of a change that applies to any version. */
    public static final long ANY_VERSION = -1;
    /** The version of a document that does not exist. */
    public static final long ABSENT = 0;
    /** The collection with the ratings of an account, one document for each queue. Only match nodes write it. */
    public static final long RATINGS = Keyword.of("ratings");
    /** The collection with the friends and blocks of an account. Only world nodes read and write it. */
    public static final long FRIENDS = Keyword.of(".friends");

    /**
     * The collection with the bookkeeping of services, which only world nodes read and write. A document whose name
     * begins with a digit is work that waits, and the first 13 digits are the epoch time at which it is due.
     */
    public static final long SERVICES = Keyword.of(".muster");
    /** The collection with the sends and hooks that an owner has received. Its names are those of waiting work. */
    public static final long INBOX = Keyword.of(".muster.in");
    /** The list of an account with the notices from services. */
    public static final String NOTICES = "notices";

    /** The list of an account with its purchases in app stores. */
    public static final String PURCHASES = "purchases";

    /** The version in the result of a repeated write whose first result a later write has replaced. */
    public static final long VERSION_FORGOTTEN = -1;

    private StoreLimits()
    {
    }

    /** True for a collection that operators and exports do not show as documents. */
    public static boolean isInternal(final long collection)
    {
        return collection == FRIENDS || collection == SERVICES || collection == INBOX;
    }
}
