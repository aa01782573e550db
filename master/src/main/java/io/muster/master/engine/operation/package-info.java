/**
 * Operations that operators request, such as a change of the leader. They are replicated state, so they survive the
 * leader and the terminal that requested them, and any replica can show them.
 * <p>
 * The engine's thread owns everything here.
 */
package io.muster.master.engine.operation;
