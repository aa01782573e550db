package io.muster.benchmarks.master;

/**
 * The result of a measurement at full load.
 *
 * @param perSecond   messages or commands with a reply, per second.
 * @param processorUs processor time of all servers and of the client for each of them, in microseconds. Other processes
 *                    on the machine do not change it much.
 * @param serversUs   the same without the client.
 */
record Throughput(double perSecond, double processorUs, double serversUs)
{
}
