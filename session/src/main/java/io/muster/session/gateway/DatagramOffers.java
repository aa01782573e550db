package io.muster.session.gateway;

import io.muster.codecs.AttachedEncoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.session.datagram.DatagramLoop;
import io.muster.session.datagram.PlayerConnection;
import org.agrona.DirectBuffer;

import java.net.InetAddress;
import java.net.InetSocketAddress;

/** Offers datagrams to a connection when it first has a seat, and joins them to the connection's writer and filter. */
record DatagramOffers(DatagramLoop loop, ConnectionWriter writer, FrameFilter filter, LoopLoans loans)
{
    /** Sees each message of the agent after it was sent. */
    void onSent(final Connection connection, final DirectBuffer buffer, final int offset)
    {
        if (connection.datagrams == null && FrameSchema.templateId(buffer, offset) == AttachedEncoder.TEMPLATE_ID &&
            !connection.isClosing && !connection.isClosed)
        {
            connection.datagrams = loop.offer(new Offered(connection));
        }
    }

    private final class Offered implements PlayerConnection
    {
        private final Connection connection;

        Offered(final Connection connection)
        {
            this.connection = connection;
        }

        @Override
        public long id()
        {
            return connection.id;
        }

        @Override
        public InetAddress calledAddress()
        {
            return connection.channel.localAddress() instanceof InetSocketAddress local ?
                local.getAddress() : InetAddress.getLoopbackAddress();
        }

        @Override
        public void write(final DirectBuffer buffer, final int offset, final int length)
        {
            writer.write(connection, buffer, offset, length);
        }

        @Override
        public boolean admit(final int bytes)
        {
            return filter.admitDatagram(connection, bytes);
        }

        @Override
        public boolean receive(final DirectBuffer buffer, final int offset, final int length)
        {
            final boolean isOpen = !connection.isClosing && !connection.isClosed;
            if (isOpen)
            {
                filter.onDatagramMessage(connection, buffer, offset, length);
            }
            return isOpen;
        }

        @Override
        public void takeBack()
        {
            loans.takeBack(connection);
        }
    }
}
