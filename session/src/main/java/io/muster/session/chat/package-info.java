/**
 * Chat in the session node. It checks who may read and write a channel, limits senders, and copies the messages of
 * world nodes to the readers. It stores no message. Owned by the session agent's thread.
 */
package io.muster.session.chat;
