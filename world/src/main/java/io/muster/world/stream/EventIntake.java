package io.muster.world.stream;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The end at which events enter the queues of the sinks: the store in a node, a list in a simulation. */
public interface EventIntake
{
    /** Appends events to the queues of all sinks, without blocking. After a failure they may be there or not. */
    CompletableFuture<Void> append(List<String> events);

    /** True while the queue of a sink is at its limit. It still takes events. */
    boolean isFull();
}
