/**
 * Messages that users have not received yet. Mailboxes are replicated state, so the digest and snapshots include them.
 * The engine's thread owns them. Nothing here interprets a message.
 */
package io.muster.master.engine.mailbox;
