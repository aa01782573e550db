/**
 * Names to a player the front node that runs its instance, so that its packets need no relay. The client decides if it
 * moves, and nothing is wrong if it stays. Owned by the session agent's thread.
 */
package io.muster.session.front;
