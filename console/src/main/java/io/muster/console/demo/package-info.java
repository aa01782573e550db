/**
 * The command {@code demo}: a temporary cluster with simulated players, whose leader is killed and later replaced on
 * request.
 * <p>
 * The main thread runs the schedule and prints. The players have a thread of their own.
 */
package io.muster.console.demo;
