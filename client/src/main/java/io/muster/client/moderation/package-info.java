/** A player's reports of messages, for moderators. The thread that polls the client owns everything. */
package io.muster.client.moderation;
