/**
 * The state of a player that outlives its connections: the identity, the pending query, the seat, unacknowledged
 * inputs, and the numbers of received outputs. Nothing here sends messages or reads a clock. Owned by the thread that
 * polls the client.
 */
package io.muster.client.state;
