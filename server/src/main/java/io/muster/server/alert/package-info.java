/**
 * Sends the alerts of a server to its operator, by webhook or mail. The thread `alerts` owns that state, and the list
 * is that of the web console. The thread `metric-alerts` adds the alerts that need the history of a metric.
 */
package io.muster.server.alert;
