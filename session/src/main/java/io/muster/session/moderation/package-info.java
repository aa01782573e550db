/**
 * The mutes of connected players. The master sends each change, so a muted player's message is refused here and never
 * reaches a world node. The session agent's thread owns everything.
 */
package io.muster.session.moderation;
