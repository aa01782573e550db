package io.muster.game.worker;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

import static io.muster.game.worker.StateSendingGame.PART_BYTES;
import static io.muster.game.worker.WorkerFixture.LIMITS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A state of several parts changes at each tick, and its player is behind a link of some speed. */
class SlowLinkTest
{
    private static final int GAME = 7;
    private static final int ANN = 11;
    private static final int ROUND_TRIP_MS = 50;
    private static final int ACK_INTERVAL_MS = 100;
    private static final int RUN_MS = 20_000;

    private final WorkerFixture fixture = new WorkerFixture(LIMITS, new StateSendingGame.Type());
    private final Queue<InTransit> link = new ArrayDeque<>();
    /** Of each state whose parts have all arrived. */
    private final List<Long> agesMs = new ArrayList<>();
    private long nowMs;
    private long linkFreeMs;
    private long receivedSeq;
    private long receivedTick;
    private int receivedParts;

    private record InTransit(long seq, long previousSeq, long tick, long arrivalMs)
    {
    }

    @ParameterizedTest
    @CsvSource({"2, 100000, 580", "5, 100000, 400", "25, 100000, 90", "2, 1000, 200", "25, 1000, 15", "25, 256, 5",
        "100, 100000, 30", "100, 1000, 5"})
    void shouldDeliverWholeStatesThatAreAtMostASecondOlderThanTheirTransmission(
        final int parts, final int kilobitsPerSecond, final int statesMin)
    {
        start(parts);

        run(parts, kilobitsPerSecond, RUN_MS);

        assertTrue(agesMs.size() >= statesMin, agesMs.size() + " states");
        final long ageMaxMs = 1_000 + 8L * parts * PART_BYTES / kilobitsPerSecond;
        assertEquals(List.of(), agesMs.stream().filter((it) -> it > ageMaxMs).toList());
    }

    @ParameterizedTest
    @CsvSource({"25, 3000", "100, 12000"})
    void shouldContinueAfterTheLossOfAllStatesOnTheirWay(final int parts, final int durationMs)
    {
        start(parts);
        run(parts, 1_000, 100);
        link.clear();

        run(parts, 1_000, durationMs);

        assertFalse(agesMs.isEmpty());
    }

    private void start(final int parts)
    {
        fixture.start(GAME, "showcase", 2);
        fixture.offer(GAME, ANN, 0, "ann");
        fixture.work();
        fixture.attach(3, GAME, ANN, 1, 0);
        fixture.input(GAME, ANN, 1, 0, new byte[]{'p', (byte)parts});
    }

    private void run(final int parts, final int kilobitsPerSecond, final int durationMs)
    {
        for (final long endMs = nowMs + durationMs; nowMs < endMs; nowMs++)
        {
            fixture.advance(1);
            fixture.packets().stream().map((it) -> it.split("[ /]")).filter((it) -> it[1].equals("state"))
                .forEach((words) -> transmit(words, kilobitsPerSecond));
            while (!link.isEmpty() && link.peek().arrivalMs <= nowMs)
            {
                receive(link.remove(), parts);
            }

            if (nowMs % ACK_INTERVAL_MS == 0)
            {
                fixture.ackState(GAME, ANN, receivedSeq);
            }
        }
    }

    private void transmit(final String[] words, final int kilobitsPerSecond)
    {
        linkFreeMs = Math.max(linkFreeMs, nowMs) + 8L * PART_BYTES / kilobitsPerSecond;
        link.add(new InTransit(Long.parseLong(words[2]), Long.parseLong(words[3]), Long.parseLong(words[7]),
            linkFreeMs + ROUND_TRIP_MS));
    }

    private void receive(final InTransit part, final int parts)
    {
        receivedSeq = part.previousSeq <= receivedSeq ? Math.max(receivedSeq, part.seq) : receivedSeq;
        receivedParts = part.tick == receivedTick ? receivedParts + 1 : 1;
        receivedTick = part.tick;
        if (receivedParts == parts)
        {
            agesMs.add(nowMs - part.tick * 1_000 / 30);
        }
    }
}
