/** Chat: channels, private messages and their history. Owned by the thread that calls {@code Client.poll}. */
package io.muster.client.chat;
