package io.muster.game.runner;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;

/**
 * The room for objects that stay, which is the largest pool of the heap. That is the whole heap of G1, but two thirds
 * for the serial collector, which fails an allocation while its young generation is far below its limit.
 */
public final class LastingHeap
{
    public static final long BYTES = ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter((pool) -> pool.getType() == MemoryType.HEAP).mapToLong((pool) -> pool.getUsage().getMax()).max()
        .orElseThrow();

    private LastingHeap()
    {
    }
}
