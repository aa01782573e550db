package io.muster.benchmarks.play;

import io.muster.benchmarks.CompilerTime;
import io.muster.node.error.ErrorCode;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads the processor time of one server and the packets of its players, at the borders of the windows. */
final class ServerMeter
{
    final ArenaLoad load;

    private final List<ProcessHandle> processes;
    private final List<ProcessHandle> counted;
    private final List<CostRatio.Window> windows = new ArrayList<>();
    private final Map<ProcessHandle, Double> beginProcessorNs = new HashMap<>();
    private Map<Path, ThreadUsage> beginThreads;
    private long beginCompilerNs;
    private long beginPlayerNs;
    private long beginNs;
    private CostRatio.Window sinceStart;

    /** @param counted those of the server's processes that carry the packets. */
    ServerMeter(final ArenaLoad load, final List<ProcessHandle> processes, final List<ProcessHandle> counted)
    {
        this.load = load;
        this.processes = processes;
        this.counted = counted;
    }

    void begin()
    {
        beginThreads = ThreadUsage.read(counted);
        beginCompilerNs = compilerNs();
        beginPlayerNs = load.processorNs();
        processes.forEach((process) -> beginProcessorNs.put(process, processorNs(process)));
        sinceStart = new CostRatio.Window(counted.stream().mapToDouble(beginProcessorNs::get).sum(), 0);
        beginNs = System.nanoTime();
        load.endWarmUp();
    }

    /** Ends a window, and returns the result of all windows so far. Its counts are final once the load has ended. */
    PlayMeasurement endWindow(final double warmUpSeconds)
    {
        final double elapsedNs = System.nanoTime() - beginNs;
        final Map<ProcessHandle, Double> cores = new HashMap<>();
        processes.forEach((process) -> cores.put(process, processorNs(process)));
        final CostRatio.Window before = sinceStart;
        sinceStart = new CostRatio.Window(counted.stream().mapToDouble(cores::get).sum(), load.packets());
        windows.add(new CostRatio.Window(
            sinceStart.processorNs() - before.processorNs(), sinceStart.packets() - before.packets()));
        cores.replaceAll((process, nowNs) -> (nowNs - beginProcessorNs.get(process)) / elapsedNs);
        return new PlayMeasurement(warmUpSeconds, elapsedNs / 1e9, cores, List.copyOf(windows),
            ThreadUsage.between(beginThreads, ThreadUsage.read(counted)),
            Math.max(0, compilerNs() - beginCompilerNs) / elapsedNs, (load.processorNs() - beginPlayerNs) / elapsedNs,
            load.counts);
    }

    long compilerNs()
    {
        return processes.stream().mapToLong(CompilerTime::nanosOf).sum();
    }

    /** Returns the user and system time of all threads, also of the compilers and of threads that have ended. */
    static double processorNs(final ProcessHandle process)
    {
        return process.info().totalCpuDuration().orElseThrow(() -> ErrorCode.PROCESSOR_TIME_UNKNOWN.exception(
            "process " + process.pid() + " has ended, or the system does not report its time")).toNanos();
    }
}
