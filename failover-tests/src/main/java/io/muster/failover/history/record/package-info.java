/** The recorded history of clients. Owned by the thread that records it; there is no clock and no I/O. */
package io.muster.failover.history.record;
