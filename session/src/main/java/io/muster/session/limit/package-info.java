/**
 * Limits that protect players from each other: rates of frames, numbers of connections, and their memory.
 * <p>
 * Neither receives nor sends messages. {@link io.muster.session.limit.ConnectionLimits} and {@link
 * io.muster.session.limit.MemoryBudget} are shared by the event loops; the first locks, the second is atomic.
 */
package io.muster.session.limit;
