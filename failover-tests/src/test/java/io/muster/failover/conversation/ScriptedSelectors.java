package io.muster.failover.conversation;

import java.io.IOException;
import java.net.ProtocolFamily;
import java.nio.channels.DatagramChannel;
import java.nio.channels.Pipe;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.AbstractSelectableChannel;
import java.nio.channels.spi.AbstractSelectionKey;
import java.nio.channels.spi.AbstractSelector;
import java.nio.channels.spi.SelectorProvider;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Replaces the sockets of the JDK in the process of the driver, so the Java SDK needs no hook. */
public final class ScriptedSelectors extends SelectorProvider
{
    final List<ScriptedChannel> channels = new ArrayList<>();

    @Override
    public SocketChannel openSocketChannel()
    {
        channels.add(new ScriptedChannel(this, channels.size()));
        return channels.get(channels.size() - 1);
    }

    @Override
    public AbstractSelector openSelector()
    {
        return new ScriptedSelector(this);
    }

    @Override
    public DatagramChannel openDatagramChannel() throws IOException
    {
        throw new IOException("a conversation has no datagrams");
    }

    @Override
    public DatagramChannel openDatagramChannel(final ProtocolFamily family) throws IOException
    {
        return openDatagramChannel();
    }

    @Override
    public Pipe openPipe()
    {
        throw new UnsupportedOperationException();
    }

    @Override
    public ServerSocketChannel openServerSocketChannel()
    {
        throw new UnsupportedOperationException();
    }

    private static final class ScriptedSelector extends AbstractSelector
    {
        private final List<SelectionKey> keys = new ArrayList<>();
        private final Set<SelectionKey> selected = new HashSet<>();

        ScriptedSelector(final SelectorProvider provider)
        {
            super(provider);
        }

        @Override
        protected SelectionKey register(final AbstractSelectableChannel channel, final int ops, final Object attached)
        {
            final SelectionKey key = new ScriptedKey(this, (ScriptedChannel)channel).interestOps(ops);
            key.attach(attached);
            keys.add(key);
            return key;
        }

        @Override
        public int selectNow()
        {
            keys.stream().filter((it) -> it.channel().isOpen() && it.readyOps() != 0).forEach(selected::add);
            return selected.size();
        }

        @Override
        public int select(final long timeoutMs)
        {
            return selectNow();
        }

        @Override
        public int select()
        {
            return selectNow();
        }

        @Override
        public Set<SelectionKey> keys()
        {
            return Set.copyOf(keys);
        }

        @Override
        public Set<SelectionKey> selectedKeys()
        {
            return selected;
        }

        @Override
        public Selector wakeup()
        {
            return this;
        }

        @Override
        protected void implCloseSelector()
        {
            keys.clear();
        }
    }

    private static final class ScriptedKey extends AbstractSelectionKey
    {
        private final Selector selector;
        private final ScriptedChannel channel;
        private int interests;

        ScriptedKey(final Selector selector, final ScriptedChannel channel)
        {
            this.selector = selector;
            this.channel = channel;
        }

        @Override
        public SelectableChannel channel()
        {
            return channel;
        }

        @Override
        public Selector selector()
        {
            return selector;
        }

        @Override
        public int interestOps()
        {
            return interests;
        }

        @Override
        public SelectionKey interestOps(final int ops)
        {
            interests = ops;
            return this;
        }

        @Override
        public int readyOps()
        {
            return interests & channel.readyOps();
        }
    }
}
