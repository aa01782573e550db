package io.muster.master.outbound;

/**
 * The settings for sending to nodes.
 *
 * @param resendNs       time without an acknowledgement after which events are resent.
 * @param gatherNs       delay after a datagram, so that the next one carries more events.
 * @param queriesChannel channel on which queries arrive.
 * @param queriesMax     pending queries. More are refused with QUERIES_FULL.
 * @param queryWaitNs    timeout of a pending query. Then it is refused with POSITION_NOT_REACHED.
 */
public record OutboundSettings(long resendNs, long gatherNs, String queriesChannel, int queriesMax, long queryWaitNs)
{
}
