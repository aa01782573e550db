package io.muster.benchmarks.play;

import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The cost of a packet on one server, divided by that on another server in the same windows.
 *
 * @param value over all windows together.
 * @param min   the lowest of that value and the ratios of the single windows.
 * @param max   the highest of them.
 */
record CostRatio(double value, double min, double max)
{
    /** The processor time of a server in one part of the measurement, and its packets in that part. */
    record Window(double processorNs, long packets)
    {
        static Window sum(final List<Window> windows)
        {
            return new Window(windows.stream().mapToDouble(Window::processorNs).sum(),
                windows.stream().mapToLong(Window::packets).sum());
        }

        double nsPerPacket()
        {
            return processorNs / packets;
        }
    }

    /** A window in which a server has no packet, or no measurable time, counts only for the value. */
    static CostRatio of(final List<Window> server, final List<Window> reference)
    {
        final double value = Window.sum(server).nsPerPacket() / Window.sum(reference).nsPerPacket();
        final DoubleSummaryStatistics range = IntStream.range(0, server.size())
            .mapToDouble((i) -> server.get(i).nsPerPacket() / reference.get(i).nsPerPacket())
            .filter((ratio) -> ratio > 0 && Double.isFinite(ratio)).summaryStatistics();
        range.accept(value);
        return new CostRatio(value, range.getMin(), range.getMax());
    }
}
