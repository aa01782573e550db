package io.muster.server.disk;

import org.junit.jupiter.api.Test;

import java.util.function.LongUnaryOperator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class GrowthTest
{
    private static final long MINUTE_MS = 60_000;
    private static final int DAY = 24 * 60;

    @Test
    void shouldFollowPlayersWhoComeOnlyInTheEvening()
    {
        final Growth growth = after(10 * DAY, (minute) -> minute % DAY < 4 * 60 ? 1_000 : 0);

        assertEquals(100, daysOf(growth, 100 * 240_000), 5);
    }

    @Test
    void shouldTakeNeitherADeploymentNorALargerDiskForATrend()
    {
        final Growth growth = after(60, (minute) -> minute == 20 ? 1L << 30 : minute == 40 ? -(9L << 30) : 1_000);

        assertEquals(100, daysOf(growth, 100 * 1_000 * DAY), 10);
    }

    @Test
    void shouldForgetWhatIsOlderThanAWeek()
    {
        assertEquals(Double.POSITIVE_INFINITY, daysOf(after(9 * DAY, (minute) -> minute < DAY ? 1_000 : 0), 1));
    }

    @Test
    void shouldPassOverADamagedHistory()
    {
        assertTrue(new Growth("x 0:5 60000:99999999999999999999 60000: 60000:7").lastsMs(1).isEmpty());
    }

    private static Growth after(final int minutes, final LongUnaryOperator bytesOfMinute)
    {
        final Growth growth = new Growth("");
        long room = 0;
        for (long minute = 0; minute <= minutes; minute++)
        {
            room -= bytesOfMinute.applyAsLong(minute);
            growth.add(minute * MINUTE_MS, room, false);
        }
        return growth;
    }

    private static double daysOf(final Growth growth, final long roomBytes)
    {
        return growth.lastsMs(roomBytes).orElseThrow() / MINUTE_MS / DAY;
    }
}
