package io.muster.game.host;

import io.aeron.logbuffer.FragmentHandler;
import io.muster.node.peer.LinkQuality;
import io.muster.node.play.PlayPeers;
import io.muster.node.play.TickPace;
import io.muster.node.time.RunClock;
import org.agrona.DirectBuffer;

import java.util.function.BooleanSupplier;

/** The connections to session nodes and world nodes: {@link PlayPeers} in a node, a fake in tests. */
public interface PlayPort extends AutoCloseable
{
    /** As {@link PlayPeers#onNodeUp}. */
    void onNodeUp(int nodeId, String playEndpoint);

    /** Connects to a world node, whose messages are longer than those of play. */
    default void onWorldNodeUp(final int nodeId, final String playEndpoint)
    {
        onNodeUp(nodeId, playEndpoint);
    }

    /** As {@link PlayPeers#onNodeDown}. */
    void onNodeGone(int nodeId);

    /** As {@link PlayPeers#offer}: a packet that cannot be sent now is counted and dropped. */
    boolean offer(int nodeId, DirectBuffer buffer, int offset, int length);

    /** As {@link PlayPeers#hasRoom}. */
    default boolean hasRoom(final int nodeId)
    {
        return true;
    }

    /** Returns the round trip of this machine to the masters, as {@link LinkQuality#roundTripMs} does. */
    default int masterRoundTripMs()
    {
        return LinkQuality.roundTripMs();
    }

    /** As {@link PlayPeers#poll}. */
    int poll(FragmentHandler handler, int fragmentLimit);

    @Override
    void close();

    /** Returns a port that uses peers, and lets ticks run when it has delivered their inputs. */
    static PlayPort of(final PlayPeers peers, final TickPace pace)
    {
        final BooleanSupplier isInboxEmpty = peers::isInboxEmpty;
        pace.setInbox(isInboxEmpty);
        return new PlayPort()
        {
            @Override
            public void onNodeUp(final int nodeId, final String playEndpoint)
            {
                peers.onNodeUp(nodeId, playEndpoint);
            }

            @Override
            public void onWorldNodeUp(final int nodeId, final String playEndpoint)
            {
                peers.onNodeUp(nodeId, playEndpoint, true);
            }

            @Override
            public void onNodeGone(final int nodeId)
            {
                peers.onNodeDown(nodeId);
            }

            @Override
            public boolean offer(final int nodeId, final DirectBuffer buffer, final int offset, final int length)
            {
                return peers.offer(nodeId, buffer, offset, length);
            }

            @Override
            public boolean hasRoom(final int nodeId)
            {
                return peers.hasRoom(nodeId);
            }

            @Override
            public int poll(final FragmentHandler handler, final int fragmentLimit)
            {
                return peers.poll(handler, fragmentLimit) + pace.poll(RunClock.INSTANCE.nanoTime(), isInboxEmpty);
            }

            @Override
            public void close()
            {
                peers.close();
            }
        };
    }
}
