package io.muster.session.player;

import org.agrona.DirectBuffer;

/**
 * The requests of all players without a reply of the master. They are stored to be sent again after a loss of the link.
 * Players without requests need no memory, and request objects are reused. Owned by the session agent's thread.
 */
public final class PendingRequests
{
    /** Maximum number of pending requests of one player. */
    public static final int PLAYER_REQUESTS_MAX = 8;

    private PendingRequest free;

    /** Appends a request of a player, which must have fewer than {@link #PLAYER_REQUESTS_MAX}. */
    public PendingRequest add(
        final Player player, final long requestSeq, final DirectBuffer buffer, final int offset, final int length)
    {
        final PendingRequest request = free == null ? new PendingRequest() : free;
        free = request.next;
        request.requestSeq = requestSeq;
        request.length = length;
        request.isSent = false;
        request.hasCode = false;
        request.buffer.putBytes(0, buffer, offset, length);
        request.next = null;
        if (player.lastRequest == null)
        {
            player.firstRequest = request;
        }
        else
        {
            player.lastRequest.next = request;
        }
        player.lastRequest = request;
        player.requests++;
        return request;
    }

    /** Removes all requests with this number. The master sends one reply if a request is repeated while it waits. */
    public void removeAnswered(final Player player, final long requestSeq)
    {
        remove(player, requestSeq, requestSeq);
    }

    /** Removes the requests that the master has applied. Their replies are in the user's mailbox, or will be. */
    public void removeApplied(final Player player, final long appliedRequestSeq)
    {
        remove(player, Long.MIN_VALUE, appliedRequestSeq);
    }

    private void remove(final Player player, final long firstSeq, final long lastSeq)
    {
        PendingRequest previous = null;
        PendingRequest request = player.firstRequest;
        while (request != null)
        {
            final PendingRequest next = request.next;
            if (request.requestSeq >= firstSeq && request.requestSeq <= lastSeq)
            {
                remove(player, previous, request);
            }
            else
            {
                previous = request;
            }
            request = next;
        }
    }

    /** Removes all requests of a player. */
    void clear(final Player player)
    {
        removeApplied(player, Long.MAX_VALUE);
    }

    private void remove(final Player player, final PendingRequest previous, final PendingRequest request)
    {
        if (previous == null)
        {
            player.firstRequest = request.next;
        }
        else
        {
            previous.next = request.next;
        }
        if (player.lastRequest == request)
        {
            player.lastRequest = previous;
        }
        player.requests--;
        request.next = free;
        free = request;
    }
}
