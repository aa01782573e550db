/**
 * The messages of the store: reads and writes of nodes and of players, and the collections that games declare. The
 * agent's thread decodes a request, and a thread of the store hands the reply to the outbox.
 */
package io.muster.world.document;
