package io.muster.session.lag;

import io.muster.codecs.OutputDecoder;
import io.muster.session.RawPlayer;
import io.muster.session.SessionFixture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class LagTest
{
    @AutoClose
    private final SessionFixture node = new SessionFixture("session.lag", "80ms", "session.lossPercent", "30");

    @Test
    void shouldDelayAConnectionAndKeepItsOrder()
    {
        final long beginNs = System.nanoTime();
        final RawPlayer player = node.seated(5, 9);
        assertTrue(System.nanoTime() - beginNs >= TimeUnit.MILLISECONDS.toNanos(80));

        for (int seq = 1; seq <= 50; seq++)
        {
            node.master.seatOutput(9, 5, seq, "x");
            node.agent.doWork();
        }

        for (int seq = 1; seq <= 50; seq++)
        {
            assertEquals(seq, node.expectMessage(player, OutputDecoder.TEMPLATE_ID).output().outputSeq());
        }
    }
}
