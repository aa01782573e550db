/**
 * The mutes of accounts. World nodes send the operators' commands, session nodes receive the mutes of their
 * users, and the feed carries each change of a mute to the event stream. The engine's thread owns everything.
 */
package io.muster.master.engine.moderation;
