package io.muster.world.stream;

/**
 * The state of a sink, as one world node knows it.
 *
 * @param waiting   the events in the store that the sink has not confirmed.
 * @param behindMs  the time for which the oldest of these events has waited.
 * @param delivered the events that this node has delivered since its start, repeats included.
 * @param problem   the reason of the last failure while this node ships and fails, or else null.
 */
public record SinkStatus(
    String sink,
    String target,
    long waiting,
    long waitingBytes,
    long behindMs,
    boolean isFull,
    long delivered,
    long failures,
    String problem)
{
}
