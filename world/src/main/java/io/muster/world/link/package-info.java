/**
 * The messages that leave a world node. The agent's thread sends them; the threads of the features hand them over
 * through {@link io.muster.world.link.Outbox}.
 */
package io.muster.world.link;
