package io.muster.benchmarks.play;

import io.muster.benchmarks.play.CostRatio.Window;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

class CostRatioTest
{
    @Test
    void shouldNotChangeWhenTheMachineSlowsBothServers()
    {
        assertEquals(new CostRatio(0.5, 0.5, 0.5), CostRatio.of(
            List.of(new Window(100, 10), new Window(200, 10)), List.of(new Window(200, 10), new Window(400, 10))));
    }

    @Test
    void shouldDivideTheTotalsInsteadOfAveragingTheWindows()
    {
        assertEquals(new CostRatio(1.5, 1, 3), CostRatio.of(
            List.of(new Window(300, 10), new Window(300, 10)), List.of(new Window(100, 10), new Window(300, 10))));
    }

    @Test
    void shouldChargeAServerThatCarriesFewerPackets()
    {
        assertEquals(new CostRatio(2, 2, 2), CostRatio.of(List.of(new Window(100, 5)), List.of(new Window(100, 10))));
    }

    @Test
    void shouldLeaveWindowsWithoutTimeOrPacketsOutOfTheRange()
    {
        assertEquals(new CostRatio(2, 1, 2), CostRatio.of(
            List.of(new Window(100, 10), new Window(200, 10), new Window(100, 20)),
            List.of(new Window(100, 10), new Window(0, 30), new Window(100, 0))));
    }

    @Test
    void shouldSplitAMeasurementIntoAtLeastTwoWindowsOfAboutTenSeconds()
    {
        assertEquals(List.of(2, 2, 3, 6), Stream.of(1, 20, 26, 60).map(JointRun::windowsOf).toList());
    }
}
