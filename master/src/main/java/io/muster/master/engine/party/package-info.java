/**
 * Parties: their members, invitations, and requests for seats and tickets. The engine's thread owns everything, and
 * nothing allocates. {@link io.muster.master.engine.party.Parties} is the only entry point.
 */
package io.muster.master.engine.party;
