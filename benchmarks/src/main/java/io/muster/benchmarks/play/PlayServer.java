package io.muster.benchmarks.play;

import java.util.Locale;

/**
 * The servers that are compared. STANDBY is Muster with a standby for each instance, TYPED with the typed arena,
 * ENCRYPTED with encryption between its nodes, and SERVE in one process. ENDLESS is SERVE with the
 * {@link EndlessArena}. Those from LOOP on are a {@link LoopServer}, and each adds one duty to the one before it:
 * the checks and rate limits of frames, the numbers of each seat, keeping broadcasts until they are acknowledged, the
 * capture, reading all sockets that a selector reports, and a second thread for the ticks.
 */
enum PlayServer
{
    MUSTER, STANDBY, TYPED, ENCRYPTED, FRONT, SERVE, ENDLESS, COLYSEUS, COLYSEUS_TLS, FLOOR,
    LOOP, CHECKED, NUMBERED, KEPT, CAPTURED, SELECTED, HANDED;

    /** True if this loop does what another loop has added. */
    boolean has(final PlayServer duty)
    {
        return compareTo(duty) >= 0;
    }

    /** Returns the JSON key of a figure, such as {@code p99Ms} for Muster and {@code floorP99Ms} for the floor. */
    String key(final String figure)
    {
        return this == MUSTER ? figure :
            toString().replace("-tls", "Tls") + Character.toUpperCase(figure.charAt(0)) + figure.substring(1);
    }

    @Override
    public String toString()
    {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
