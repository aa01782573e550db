/**
 * Guilds in the session node: the guild of each connected player, the copying of changes to members, and the check of
 * names. The session agent's thread owns everything. Only the check of a name allocates.
 */
package io.muster.session.guild;
