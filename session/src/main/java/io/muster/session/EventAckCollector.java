package io.muster.session;

import io.muster.codecs.EventAckDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.session.backend.CommandPublisher;
import io.muster.session.feature.Feature;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerPublisher;
import io.muster.session.player.PlayerState;
import org.agrona.concurrent.NanoClock;

import java.util.concurrent.TimeUnit;

/**
 * Sends players' acknowledgements of mailbox messages to the master. They are commands in the log, so they are
 * collected: the next request of the player contains them. Without a request they are sent after two seconds, or after
 * 16 messages. Owned by the session agent's thread.
 */
final class EventAckCollector implements Feature
{
    private static final long DELAY_NS = TimeUnit.SECONDS.toNanos(2);
    /** A quarter of the messages that the master stores for a user. */
    private static final long EVENTS_MAX = 16;

    private final NanoClock clock;
    private final PlayerPublisher publisher;
    private final CommandPublisher commands;

    EventAckCollector(final NanoClock clock, final PlayerPublisher publisher, final CommandPublisher commands)
    {
        this.clock = clock;
        this.publisher = publisher;
        this.commands = commands;
    }

    void on(final Player player, final EventAckDecoder message)
    {
        if (player.state() == PlayerState.LOGGING_OUT)
        {
            return; // The message has crossed the Logout, as when the members of a party log out together.
        }

        final long eventSeq = message.eventSeq();
        if (!player.state().isLoggedIn())
        {
            publisher.refused(player, RefusalCode.NOT_LOGGED_IN);
        }
        else if (eventSeq < 0 || eventSeq > player.eventSeq)
        {
            publisher.refused(player, RefusalCode.FRAME_MALFORMED); // No message with this number was sent.
        }
        else
        {
            player.ack.onReceived(eventSeq, clock.nanoTime());
        }
    }

    /** Sends an acknowledgement that is due. */
    @Override
    public void sweep(final Player player, final long nowNs)
    {
        if (player.ack.isDue(nowNs, DELAY_NS, EVENTS_MAX) &&
            player.state() == PlayerState.LOGGED_IN && commands.hasRoom())
        {
            commands.userAck(player);
            player.ack.onSent();
        }
    }
}
