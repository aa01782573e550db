/**
 * Chat in the world node. It stores messages in lists of the store, and sends each once to every session node with
 * readers. The agent's thread decodes packets; any thread may use {@link io.muster.world.chat.Chat}.
 */
package io.muster.world.chat;
