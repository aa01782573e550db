/**
 * Guilds: their ranks, members, invitations and applications. All of it begins at feature level 5.
 * <p>
 * The engine's thread owns everything, and nothing allocates. A change goes once to each session node with connected
 * members, and never into the mailbox of each member. Audit trails, documents and assets are in the store, which the
 * master reaches through its feed.
 */
package io.muster.master.engine.guild;
