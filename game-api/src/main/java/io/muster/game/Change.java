package io.muster.game;

import io.muster.codecs.world.StoreLimits;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;
import java.util.Objects;

/**
 * A part of a {@link Stage#write write}. Immutable. The write checks its changes, so a name or an amount that comes
 * from a player can lead to a refusal, but never to an exception.
 * <p>
 * A name of a document, a currency or an item has 1 to {@link #NAME_BYTES_MAX} bytes of UTF-8 without control
 * characters. A reason has the same limits, but may be empty.
 */
public final class Change
{
    /** The operation of a change. */
    public enum Kind
    {
        STORE, DELETE, GRANT, SPEND
    }

    /** Maximum length of a name or a reason, in bytes of UTF-8. */
    public static final int NAME_BYTES_MAX = StoreLimits.NAME_BYTES_MAX;

    /** Upper limit of an amount and of a balance: 2^53 - 1, which JavaScript holds exactly. */
    public static final long AMOUNT_MAX = StoreLimits.BALANCE_MAX;

    /** The expected version of a change that applies to any version. */
    public static final long ANY_VERSION = -1;

    /** The expected version of a document that must not exist. */
    public static final long ABSENT = 0;

    private final Kind kind;
    private final String collection;
    private final String name;
    private final long expectedVersion;
    private final long amount;
    private final DirectBuffer contents;
    private final boolean isCondition;

    private Change(
        final Kind kind,
        final String collection,
        final String name,
        final long expectedVersion,
        final long amount,
        final DirectBuffer contents)
    {
        this(kind, collection, name, expectedVersion, amount, contents, false);
    }

    private Change(
        final Kind kind,
        final String collection,
        final String name,
        final long expectedVersion,
        final long amount,
        final DirectBuffer contents,
        final boolean isCondition)
    {
        this.isCondition = isCondition;
        this.kind = kind;
        this.collection = Objects.requireNonNull(collection, "collection");
        this.name = Objects.requireNonNull(name, "name");
        this.expectedVersion = expectedVersion;
        this.amount = amount;
        this.contents = contents;
    }

    /** Creates or replaces a document. The bytes are copied. */
    public static Change store(
        final String collection, final String name, final DirectBuffer contents, final int offset, final int length)
    {
        contents.boundsCheck(offset, length);
        return new Change(Kind.STORE, collection, name, ANY_VERSION, 0, BufferCopies.of(contents, offset, length));
    }

    /** Creates or replaces a document with a text in UTF-8. */
    public static Change store(final String collection, final String name, final String text)
    {
        return new Change(Kind.STORE, collection, name, ANY_VERSION, 0, utf8(text));
    }

    /** Deletes a document if it exists. */
    public static Change delete(final String collection, final String name)
    {
        return new Change(Kind.DELETE, collection, name, ANY_VERSION, 0, utf8(""));
    }

    /**
     * Changes nothing, but makes the whole write a {@link WriteOutcome.Result#CONFLICT} unless a document of one of the
     * {@link GameType#readOnlyCollections} has a version. {@link Account#unchanged} finds that version.
     *
     * @param version from {@link Document#version}, or {@link #ABSENT}.
     */
    public static Change require(final String collection, final String name, final long version)
    {
        return new Change(Kind.STORE, collection, name, version, 0, utf8(""), true);
    }

    /**
     * Adds to the balance of a currency or an item.
     *
     * @param amount at least 1.
     * @param reason for the ledger, where operators read it.
     */
    public static Change grant(final String asset, final long amount, final String reason)
    {
        return new Change(Kind.GRANT, "", asset, ANY_VERSION, amount, utf8(reason));
    }

    /** Takes from a balance, as {@link #grant} adds to it. A balance never falls below zero: the write is refused. */
    public static Change spend(final String asset, final long amount, final String reason)
    {
        return new Change(Kind.SPEND, "", asset, ANY_VERSION, amount, utf8(reason));
    }

    /**
     * Returns this change of a document with a condition. If the document has another version, the whole write is a
     * {@link WriteOutcome.Result#CONFLICT}.
     *
     * @param version from {@link Document#version} or {@link WriteOutcome#version}, or {@link #ABSENT}.
     * @throws IllegalStateException when this is a change of a balance.
     */
    public Change ifVersion(final long version)
    {
        if (!isOfDocument())
        {
            throw new IllegalStateException("a balance has no version");
        }
        return new Change(kind, collection, name, version, amount, contents, isCondition);
    }

    /** Returns the operation. That of a {@link #isCondition condition} is STORE, although it stores nothing. */
    public Kind kind()
    {
        return kind;
    }

    /** True for the result of {@link #require}. */
    public boolean isCondition()
    {
        return isCondition;
    }

    /** True if this changes or requires a document, and false if it changes a balance. */
    public boolean isOfDocument()
    {
        return kind == Kind.STORE || kind == Kind.DELETE;
    }

    /** Returns the collection of the document; empty for a balance. */
    public String collection()
    {
        return collection;
    }

    /** Returns the name of the document, the currency or the item. */
    public String name()
    {
        return name;
    }

    /** Returns the version from {@link #ifVersion}, or {@link #ANY_VERSION}. */
    public long expectedVersion()
    {
        return expectedVersion;
    }

    /** Returns the change of the balance: negative for SPEND, and 0 for a document. */
    public long delta()
    {
        return kind == Kind.SPEND ? -amount : amount;
    }

    /** Returns the contents of the document, or the reason in UTF-8. */
    public DirectBuffer contents()
    {
        return contents;
    }

    @Override
    public String toString()
    {
        if (isCondition)
        {
            return "require " + collection + "/" + name + " in version " + expectedVersion;
        }
        final String condition = expectedVersion == ANY_VERSION ? "" : " if version " + expectedVersion;
        return switch (kind)
        {
            case STORE -> "store " + collection + "/" + name + " (" + contents.capacity() + " bytes)" + condition;
            case DELETE -> "delete " + collection + "/" + name + condition;
            case GRANT, SPEND -> (kind == Kind.GRANT ? "grant " : "spend ") + amount + " " + name +
                " (" + contents.getStringWithoutLengthUtf8(0, contents.capacity()) + ")";
        };
    }

    private static DirectBuffer utf8(final String text)
    {
        return new UnsafeBuffer(text.getBytes(StandardCharsets.UTF_8));
    }
}
