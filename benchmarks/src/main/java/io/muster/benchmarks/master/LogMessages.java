package io.muster.benchmarks.master;

import com.fasterxml.jackson.databind.JsonNode;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.protocol.DataHeaderFlyweight;

/**
 * The messages in the master's log during a measurement, as means. Each is a batch of commands.
 *
 * @param commands       commands in a message.
 * @param bytes          length of a message, without the headers of Aeron.
 * @param perSecond      messages a second.
 * @param allocatedBytes allocated by the leader's service thread for each command.
 * @param serviceUs      processor time of the leader's service thread for each command, in microseconds.
 * @param eventBatches   event datagrams sent for each command.
 */
record LogMessages(
    double commands, int bytes, double perSecond, double allocatedBytes, double serviceUs, double eventBatches)
{
    private static final int HEADER_BYTES = DataHeaderFlyweight.HEADER_LENGTH + AeronCluster.SESSION_HEADER_LENGTH;

    /**
     * Returns the messages between two status pages of the leader.
     *
     * @param mtuBytes size of a datagram, which no message exceeds. The log also has a few other entries.
     */
    static LogMessages between(
        final JsonNode before, final JsonNode after, final double commandsPerSecond, final int mtuBytes)
    {
        final double messages = difference(before, after, "batches_applied_total");
        final double commands = difference(before, after, "commands_applied_total");
        return new LogMessages(
            commands / messages,
            Math.min(mtuBytes, (int)(difference(before, after, "applied_position") / messages)) - HEADER_BYTES,
            commandsPerSecond * messages / commands,
            difference(before, after, "service_bytes_allocated_total") / commands,
            difference(before, after, "service_processor_ns_total") / 1e3 / commands,
            difference(before, after, "event_batches_sent_total") / commands);
    }

    private static double difference(final JsonNode before, final JsonNode after, final String name)
    {
        return after.path(name).asLong() - before.path(name).asLong();
    }
}
