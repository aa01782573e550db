package io.muster.benchmarks.play;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The servers that are compared. STANDBY is Muster with a standby for each instance, TYPED with the typed arena,
 * ENCRYPTED with encryption between its nodes, and SERVE in one process. ENDLESS is SERVE with the
 * {@link EndlessArena}, and GAME with the {@link Meadow}. BUN is Colyseus on Bun. A second word names a variant: with
 * TLS, with the meadow, or from another build.
 * <p>
 * Those from LOOP on are a {@link LoopServer}, and each adds one duty to the one before it:
 * the checks and rate limits of frames, the numbers of each seat, keeping broadcasts until they are acknowledged, the
 * capture, reading all sockets that a selector reports, and a second thread for the ticks.
 */
enum PlayServer
{
    MUSTER, STANDBY, TYPED, ENCRYPTED, FRONT, SERVE, SERVE_BASELINE, ENDLESS, ENDLESS_BASELINE, GAME, GAME_BASELINE,
    COLYSEUS, COLYSEUS_TLS, COLYSEUS_GAME, BUN, BUN_TLS, BUN_GAME, FLOOR,
    LOOP, CHECKED, NUMBERED, KEPT, CAPTURED, SELECTED, HANDED;

    static final String TLS = "tls";
    static final String BASELINE = "baseline";

    /** True if this loop does what another loop has added. */
    boolean has(final PlayServer duty)
    {
        return compareTo(duty) >= 0;
    }

    /** Returns the variant of this server with a second word, if it has one. */
    Optional<PlayServer> variant(final String word)
    {
        return Stream.of(values()).filter((other) -> other.toString().equals(this + "-" + word)).findFirst();
    }

    boolean isVariant(final String word)
    {
        return toString().endsWith("-" + word);
    }

    boolean playsMeadow()
    {
        return base() == GAME || isVariant("game");
    }

    /** Returns the server of which this is a variant, or this server. */
    PlayServer base()
    {
        return valueOf(name().split("_")[0]);
    }

    /** Returns the JSON key of a figure, such as {@code p99Ms} for Muster and {@code floorP99Ms} for the floor. */
    String key(final String figure)
    {
        return this == MUSTER ? figure : Pattern.compile("-(.)").matcher(this + "-" + figure)
            .replaceAll((match) -> match.group(1).toUpperCase(Locale.ROOT));
    }

    @Override
    public String toString()
    {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
