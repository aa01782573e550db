package io.muster.session.player;

import io.muster.session.RawPlayer;
import io.muster.session.SessionFixture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import javax.management.JMException;
import javax.management.ObjectName;
import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Counts the objects of a session node for each player that is logged in and sends nothing. */
class ConnectionMemoryTest
{
    private static final int PLAYERS = 500;
    /** With the JDK's socket objects, which the players of this test have too, a connection takes about 2.4 KB. */
    private static final int BYTES_MAX = 1_680;
    private static final Predicate<String> IS_OF_NODE =
        (name) -> name.startsWith("io.netty.") || name.startsWith("io.muster.session.") &&
            !name.equals(RawPlayer.class.getName());

    private final SessionFixture fixture = new SessionFixture("session.heartbeat", "60s");

    @AfterEach
    void close()
    {
        fixture.close();
    }

    @Test
    void shouldTakeLittleMemoryForAnIdlePlayer() throws JMException
    {
        fixture.loggedIn(1);
        final Map<String, Long> before = bytesByClass();

        for (int userId = 2; userId < 2 + PLAYERS; userId++)
        {
            fixture.loggedIn(userId);
        }

        final Map<String, Long> after = bytesByClass();
        after.replaceAll((name, bytes) -> (bytes - before.getOrDefault(name, 0L)) / PLAYERS);
        after.values().removeIf((bytesOfClass) -> bytesOfClass == 0);
        final long bytes = after.values().stream().mapToLong(Long::longValue).sum();
        assertTrue(bytes > 0 && bytes <= BYTES_MAX, () -> bytes + " bytes for each player: " + after);
    }

    /** Collects the garbage first. */
    private static Map<String, Long> bytesByClass() throws JMException
    {
        final String histogram = (String)ManagementFactory.getPlatformMBeanServer().invoke(
            new ObjectName("com.sun.management:type=DiagnosticCommand"), "gcClassHistogram",
            new Object[]{ new String[0] }, new String[]{ String[].class.getName() });
        // Each line has a number, instances, bytes, and the class.
        return histogram.lines()
            .map((line) -> line.strip().split("\\s+"))
            .filter((columns) -> columns.length >= 4 && IS_OF_NODE.test(columns[3]))
            .collect(Collectors.toMap((columns) -> columns[3], (columns) -> Long.parseLong(columns[2]), Long::sum));
    }
}
