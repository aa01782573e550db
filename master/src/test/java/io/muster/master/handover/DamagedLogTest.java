package io.muster.master.handover;

import io.aeron.archive.client.ArchiveException;
import org.agrona.ErrorHandler;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

class DamagedLogTest
{
    private static final ArchiveException MISMATCH = new ArchiveException("CRC checksum mismatch at position=2880");

    private final DamagedLog log = new DamagedLog();
    private final List<Throwable> passedOn = new ArrayList<>();
    private final ErrorHandler archive = log.before(passedOn::add);

    @Test
    void shouldGiveWayLessAndLessOftenWhileTheDamageIsReported()
    {
        final List<Integer> seconds = new ArrayList<>();
        for (int second = 0; second < 100; second++)
        {
            archive.onError(MISMATCH);
            if (log.mustGiveWay(true, TimeUnit.SECONDS.toNanos(second)))
            {
                log.onGaveWay(TimeUnit.SECONDS.toNanos(second));
                seconds.add(second);
            }
        }

        assertEquals(List.of(0, 5, 15, 35, 75), seconds);
        assertEquals(100, passedOn.size());
    }

    @Test
    void shouldLeadOnAfterOtherErrorsAndAfterWhatItFoundAsAFollower()
    {
        archive.onError(MISMATCH);
        assertFalse(log.mustGiveWay(false, 0));

        archive.onError(new IllegalStateException());
        assertFalse(log.mustGiveWay(true, 1));
    }
}
