package io.muster.world.store;

import io.muster.codecs.ChangeKind;
import io.muster.codecs.Keyword;
import io.muster.codecs.world.StoreLimits;

import java.nio.charset.StandardCharsets;

/**
 * A part of a {@link Write}.
 *
 * @param collection      a keyword. For ADD it is 0, unless the change is a {@link #move}.
 * @param name            of the document, or of the asset.
 * @param expectedVersion or {@link StoreLimits#ANY_VERSION}, or {@link StoreLimits#ABSENT}.
 * @param contents        of the document; for ADD the reason in UTF-8.
 */
public record Change(ChangeKind kind, long collection, String name, long expectedVersion, long delta, byte[] contents)
{
    private static final long ESCROW = Keyword.of("escrow");

    public static Change put(final long collection, final String name, final long expected, final byte[] contents)
    {
        return new Change(ChangeKind.PUT, collection, name, expected, 0, contents);
    }

    public static Change delete(final long collection, final String name, final long expected)
    {
        return new Change(ChangeKind.DELETE, collection, name, expected, 0, new byte[0]);
    }

    public static Change add(final String asset, final long delta, final String reason)
    {
        return new Change(
            ChangeKind.ADD, 0, asset, StoreLimits.ANY_VERSION, delta, reason.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns a change of a balance whose asset goes to another account, or comes from one. */
    public static Change move(final String asset, final long delta, final String reason)
    {
        return new Change(
            ChangeKind.ADD, ESCROW, asset, StoreLimits.ANY_VERSION, delta, reason.getBytes(StandardCharsets.UTF_8));
    }

    String counterAccount()
    {
        return collection == ESCROW ? "escrow" : delta > 0 ? "mint" : "sink";
    }
}
