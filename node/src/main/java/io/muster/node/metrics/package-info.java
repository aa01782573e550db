/**
 * The metrics of a process in the text format of Prometheus.
 * <p>
 * Any thread may record durations. The threads of the status page do everything else, for each request.
 */
package io.muster.node.metrics;
