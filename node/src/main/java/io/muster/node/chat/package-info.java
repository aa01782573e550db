/**
 * The rate of chat messages, which session nodes apply to connections and world nodes to players. An object belongs to
 * the thread that creates it. The package receives and sends nothing.
 */
package io.muster.node.chat;
