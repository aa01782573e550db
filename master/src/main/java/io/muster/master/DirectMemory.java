package io.muster.master;

import com.sun.management.HotSpotDiagnosticMXBean;

import java.lang.management.ManagementFactory;

/** The JVM's limit for direct memory. */
final class DirectMemory
{
    private DirectMemory()
    {
    }

    /** Returns the limit in bytes: MaxDirectMemorySize if it is set, otherwise the maximum heap size. */
    static long limitBytes()
    {
        final HotSpotDiagnosticMXBean machine = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        final long set = Long.parseLong(machine.getVMOption("MaxDirectMemorySize").getValue());
        return set == 0 ? Runtime.getRuntime().maxMemory() : set;
    }
}
