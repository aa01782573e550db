package io.muster.client.chat;

import io.muster.client.call.CallRefusedException;

import java.util.concurrent.CompletableFuture;

/**
 * Channels and private messages. A future completes in {@code Client.poll}, so the polling thread must never wait for
 * it. It fails with a {@link CallRefusedException}.
 */
public interface PlayerChat
{
    /** The argument of {@link #history} for the newest page. */
    long NEWEST = Long.MAX_VALUE;

    /**
     * Receives the messages of a channel from now on, also across lost connections. The inbox and the notifications
     * start after their read mark instead. A second join of a channel replaces its listener.
     *
     * @return the number after which the listener's messages start.
     */
    CompletableFuture<Long> join(ChatChannel channel, ChatListener listener);

    /** Stops receiving a channel. Does nothing if the player has not joined it. */
    void leave(ChatChannel channel);

    /**
     * Stores a message once, and after the player's earlier messages. The sender need not have joined the channel.
     *
     * @return the number of the message.
     */
    CompletableFuture<Long> send(ChatChannel channel, String text);

    /**
     * Sends a private message to an account, which need not be online.
     *
     * @return the number of the message in {@link ChatChannel#SENT}.
     */
    CompletableFuture<Long> sendPrivate(long accountId, String text);

    /**
     * Reads the messages below a number.
     *
     * @param before      {@link #NEWEST}, or {@link ChatPage#before} of the previous page.
     * @param messagesMax is lowered to 50.
     */
    CompletableFuture<ChatPage> history(ChatChannel channel, long before, int messagesMax);

    /** Raises the read mark of the inbox or the notifications, which all devices of the account share. */
    CompletableFuture<Void> markRead(ChatChannel channel, long number);
}
