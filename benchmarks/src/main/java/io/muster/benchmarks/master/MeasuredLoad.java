package io.muster.benchmarks.master;

import com.sun.management.OperatingSystemMXBean;
import io.muster.benchmarks.Load;
import io.muster.benchmarks.LoadDriver;

import java.lang.management.ManagementFactory;
import java.util.function.LongSupplier;

/** Adds up the turns of a load. */
final class MeasuredLoad
{
    private final Load load;
    private final LongSupplier serversClock;
    private long replies;
    private long elapsedNs;
    private long serversNs;
    private long clientNs;

    /** @param serversClock returns the processor time of the servers in nanoseconds. */
    MeasuredLoad(final Load load, final LongSupplier serversClock)
    {
        this.load = load;
        this.serversClock = serversClock;
    }

    MeasuredLoad run(final LoadDriver driver, final int seconds)
    {
        add(-1);
        driver.measure(load, seconds);
        add(1);
        return this;
    }

    private void add(final int sign)
    {
        replies += sign * load.commands();
        elapsedNs += sign * System.nanoTime();
        serversNs += sign * serversClock.getAsLong();
        clientNs += sign * ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime();
    }

    Throughput throughput()
    {
        return new Throughput(
            replies * 1e9 / elapsedNs, (serversNs + clientNs) / 1e3 / replies, serversNs / 1e3 / replies);
    }
}
