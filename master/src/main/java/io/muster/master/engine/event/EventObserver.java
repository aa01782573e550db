package io.muster.master.engine.event;

import io.muster.master.engine.mailbox.MailboxMessage;
import org.agrona.DirectBuffer;

/**
 * Sees the engine's output in its order, also the output that no node receives. The simulation's model learns from it
 * the numbers and sizes of the messages that it does not predict. An observer must not change the engine.
 */
public interface EventObserver
{
    /** Ignores everything. */
    EventObserver NONE = new EventObserver()
    {
    };

    /** An event, header first from index 0, was written to the outbox of a node, or did not fit there. */
    default void onEvent(final int nodeId, final DirectBuffer event, final int length)
    {
    }

    /** A message is about to be sent to a user and stored in its mailbox. The user may be detached. */
    default void onUserMessage(final long userId, final MailboxMessage message)
    {
    }

    /** A user is being removed, and the records of its mailbox are free for the following messages. */
    default void onMailboxRemoved(final long userId)
    {
    }
}
