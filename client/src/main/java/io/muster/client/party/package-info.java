/**
 * The party of a player: members, invitations, and rooms and tickets for all members. The thread of {@code
 * Client.poll} owns everything.
 */
package io.muster.client.party;
