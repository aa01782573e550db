/**
 * Reads all processes of a cluster, and keeps their rates and events. The thread `monitor` owns the state; other
 * threads read copies.
 */
package io.muster.admin.monitor;
