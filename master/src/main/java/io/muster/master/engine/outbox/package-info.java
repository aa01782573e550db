/**
 * The events for each node until the node acknowledges them. The engine writes them, and the event sender reads them on
 * the same thread. Nothing here interprets a message.
 */
package io.muster.master.engine.outbox;
