/**
 * Tells players of the outages that concern them: a silent game node, a store that is behind, and the lack of world
 * nodes. Owned by the session agent's thread.
 */
package io.muster.session.outage;
