package io.muster.master.engine;

import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.ProbeEncoder;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.settings.FeatureLevel;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ProbeTest
{
    /** A master of level 4 knows no Probe, and must reach the same state as one that replies to it. */
    @Test
    void shouldChangeNothingAtAnyLevel()
    {
        final UnsafeBuffer probe = new UnsafeBuffer(new byte[16]);
        new ProbeEncoder().wrapAndApplyHeader(probe, 0, new MessageHeaderEncoder()).probeId(1);
        for (int level = FeatureLevel.FIRST; level <= FeatureLevel.NEWEST; level++)
        {
            final TestLog log = TestLog.atLevel(level);
            final long digest = log.engine().digest();

            final ApplyResult result =
                log.engine().apply(log.timestampMs() + 50, log.position() + 64, probe, 0, probe.capacity());

            assertEquals(level < 5 ? ApplyResult.MALFORMED : ApplyResult.APPLIED, result);
            assertEquals(digest, log.engine().digest());
        }
    }
}
