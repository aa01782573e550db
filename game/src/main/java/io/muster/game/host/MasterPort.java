package io.muster.game.host;

import io.muster.node.link.LinkProtocol;
import io.muster.node.link.MasterLink;
import io.muster.node.time.RunClock;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The connection to the master: {@link MasterLink} in a node, a fake in tests. */
public interface MasterPort extends AutoCloseable
{
    /** As {@link MasterLink#poll}. */
    int poll(long nowNs);

    /** As {@link MasterLink#send}. */
    boolean send(DirectBuffer buffer, int offset, int length);

    /** Sends a command that is a whole array. */
    default boolean send(final byte[] command)
    {
        return send(new UnsafeBuffer(command), 0, command.length);
    }

    /** As {@link LinkProtocol#isMasterLate}. */
    default boolean isLate(final long nowNs)
    {
        return false;
    }

    /** Returns the protocol of the link, which a node needs only if it saves games. */
    default LinkProtocol protocol()
    {
        throw new UnsupportedOperationException("this port has no link");
    }

    @Override
    void close();

    /** Returns a port that uses a link. */
    static MasterPort of(final MasterLink link)
    {
        return new MasterPort()
        {
            @Override
            public int poll(final long nowNs)
            {
                return link.poll(nowNs);
            }

            @Override
            public boolean send(final DirectBuffer buffer, final int offset, final int length)
            {
                return link.send(buffer, offset, length);
            }

            @Override
            public boolean isLate(final long nowNs)
            {
                return link.protocol().isMasterLate(nowNs) || RunClock.INSTANCE.isStarved();
            }

            @Override
            public LinkProtocol protocol()
            {
                return link.protocol();
            }

            @Override
            public void close()
            {
                link.close();
            }
        };
    }
}
