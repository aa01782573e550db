package io.muster.benchmarks.play;

import io.muster.codecs.samples.ArenaStateEncoder;
import io.muster.codecs.samples.MessageHeaderEncoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ArenaPlayerTest
{
    private final PacketCounts counts = new PacketCounts();
    private final ArenaPlayer player = new ArenaPlayer(counts);

    @BeforeEach
    void showOneOfTwoMoves()
    {
        final UnsafeBuffer state = new UnsafeBuffer(new byte[64]);
        new ArenaStateEncoder().wrapAndApplyHeader(state, 0, new MessageHeaderEncoder()).avatarsCount(2)
            .next().moves(9).seat((short)0).next().moves(1).seat((short)1);
        player.onSeated(1, (input) -> true);
        player.move(100);
        player.move(150);
        player.onOutput(state, 0, state.capacity(), 170);
    }

    @Test
    void shouldCountOnlyShownInputsFromTheirDueTime()
    {
        assertEquals(List.of(1L, 1L, 70L), List.of(counts.inputs, counts.outputs, counts.latencyNs.getMaxValue()));
    }

    @Test
    void shouldCountAnInputThatWaitsWhenItsSeatClosesAsLate()
    {
        player.onSeatClosed();

        assertEquals(List.of(0L, 1L), List.of(counts.inputsLost, counts.inputsLate));
    }

    @ParameterizedTest
    @CsvSource({"1, 40, 0, true", "2, 40, 0, false", "1, 35, 0, false", "1, 40, 1, false"})
    void shouldInvalidateARunWithALostInputOrFewPacketsOrADroppedCapture(
        final long acked, final int packetsPerSecond, final long dropped, final boolean isValid)
    {
        final PlayReport report = new PlayReport(1, new PlayOptions(1, false, 1, false, false, false, null));
        player.onRoundOver(acked, 170);

        report.add(PlayServer.MUSTER, new PlayMeasurement(
            1, 1, Map.of(), List.of(new CostRatio.Window(1e8, packetsPerSecond)), List.of(), 0, 0, counts));
        report.addCapture(PlayServer.MUSTER, 2, dropped, false);

        assertEquals(isValid, report.json().get("valid").asBoolean());
    }
}
