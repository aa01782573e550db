package io.muster.game.standby;

import io.muster.game.worker.WorkerChannel;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.RingBuffer;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SilentStandbyTest
{
    private static final int SEED_BYTES = 50_000;
    private static final int INTERVALS = 30;

    private final RingBuffer link = WorkerChannel.ofBytes(1 << 18, 1 << 22).toPlayers();
    private final StepSender sender = new StepSender(new Pair(7, 1, 22, "play:22"), new PairMessages(link, null), 0);

    @Test
    void shouldRepeatASeedOnlyOnceUntilTheStandbyAnswers()
    {
        sender.stream.appendBytes(new UnsafeBuffer(new byte[SEED_BYTES]), 0, SEED_BYTES);
        for (int i = 1; i <= INTERVALS; i++)
        {
            sender.sendIfDue(i * StepSender.INTERVAL_NS);
        }
        assertTrue(link.size() > 2 * SEED_BYTES && link.size() < 3 * SEED_BYTES, link.size() + " bytes");

        sender.onReceived(sender.sent(), INTERVALS * StepSender.INTERVAL_NS);
        sender.send(INTERVALS * StepSender.INTERVAL_NS);

        assertEquals(SEED_BYTES, sender.sent());
    }
}
