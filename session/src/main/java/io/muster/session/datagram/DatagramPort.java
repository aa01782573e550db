package io.muster.session.datagram;

import io.muster.node.error.ErrorCode;
import io.muster.node.status.Counters;
import io.muster.session.frame.BatchClock;
import io.muster.session.lag.LagSettings;
import io.muster.session.ring.ConnectionIds;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.quic.Quic;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.EventExecutor;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.nio.channels.UnresolvedAddressException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The UDP port for players. A player drops a reply from another address than the one that it has called, and a socket
 * on all addresses replies from that of the route. So such a port also has a socket for each address of the machine.
 */
public final class DatagramPort
{
    /** A machine that takes a whole network has more addresses. The others get replies from that of the route. */
    private static final int ADDRESSES_MAX = 32;
    /** If no datagram follows so many offers, the port cannot be reached. */
    private static final int UNTAKEN_OFFERS = 20;
    private static final int UNTAKEN_S = 30;

    final DatagramCounters counters;
    final String playerHost;
    final LagSettings lag;
    final ErrorHandler onError;
    Runnable onRead;
    /** Null without the native library of QUIC. */
    WebTransportCertificates certificates;

    private final List<DatagramLoop> loops = new ArrayList<>();
    private final Set<InetAddress> addresses = new HashSet<>();
    private final DatagramSettings settings;
    private EventLoop eventLoop;
    private Consumer<String> warnings;
    private DatagramChannel first;
    private int offers;
    private volatile InetSocketAddress bound;

    /** @param onError receives what a read has thrown. The port stays open. */
    public DatagramPort(
        final DatagramSettings settings, final LagSettings lag, final String playerHost, final Counters counters,
        final ErrorHandler onError)
    {
        this.settings = settings;
        this.lag = lag;
        this.playerHost = playerHost;
        this.counters = new DatagramCounters(counters);
        this.onError = onError;
    }

    /** Adds the next event loop. @param flushAll sends its datagrams, and flushes its connections. */
    public DatagramLoop addLoop(final EventExecutor executor, final BatchClock clock, final Runnable flushAll)
    {
        loops.add(new DatagramLoop(this, executor, clock, flushAll));
        return loops.get(loops.size() - 1);
    }

    /**
     * Opens the port if the settings ask for it. A failure is only a warning, since players have their connections. The
     * port closes with its event loop.
     *
     * @param onEachRead runs on that event loop for each datagram.
     */
    public synchronized void open(
        final EventLoop reader, final String webSocketHost, final int webSocketPort, final Runnable onEachRead,
        final Consumer<String> onWarning)
    {
        if (!settings.isEnabled)
        {
            return;
        }
        eventLoop = reader;
        onRead = onEachRead;
        warnings = onWarning;
        final String host = settings.host.isEmpty() ? webSocketHost : settings.host;
        final int port = settings.port == 0 ? webSocketPort : settings.port;
        try
        {
            first = DatagramChannel.open();
            first.bind(new InetSocketAddress(host, port));
        }
        catch (final IOException | UnresolvedAddressException ex)
        {
            CloseHelper.quietClose(first);
            warn("cannot bind the UDP port " + port + " of " + host + ": " + ex.getMessage());
            return;
        }
        loadQuic();
        final InetSocketAddress local = (InetSocketAddress)first.socket().getLocalSocketAddress();
        new DatagramSocket(this, first, eventLoop);
        bound = local;
        addAddressesOfMachine();
        if (settings.hasWebProxy && bound.getAddress().isLoopbackAddress())
        {
            warn("the UDP port is on " + host + ", and a proxy of HTTP does not carry datagrams; set session.udpHost" +
                " to an address that players reach, and session.playerHost to its name");
        }
    }

    private void loadQuic()
    {
        try
        {
            Quic.ensureAvailability();
            certificates = new WebTransportCertificates(InstantSource.system());
        }
        catch (final LinkageError ex)
        {
            warn("browsers stay on WebSocket, because the native library of QUIC does not load: " + ex);
        }
    }

    private void addAddressesOfMachine()
    {
        Optional.ofNullable(NetUtil.createInetAddressFromIpAddressString(playerHost)).ifPresent(this::add);
        try
        {
            NetworkInterface.networkInterfaces().flatMap(NetworkInterface::inetAddresses)
                .filter((it) -> !it.isLinkLocalAddress() && !it.isLoopbackAddress()).limit(ADDRESSES_MAX / 2)
                .forEach(this::add);
        }
        catch (final IOException unknown)
        {
            // The connections of players show the addresses too.
        }
    }

    /** The port is shared only during the bind, so that no other process can take its datagrams. */
    private void add(final InetAddress address)
    {
        if (!bound.getAddress().isAnyLocalAddress() || addresses.size() == ADDRESSES_MAX || !addresses.add(address))
        {
            return;
        }
        DatagramChannel further = null;
        try
        {
            further = DatagramChannel.open().setOption(StandardSocketOptions.SO_REUSEADDR, true);
            first.setOption(StandardSocketOptions.SO_REUSEADDR, true);
            try
            {
                further.bind(new InetSocketAddress(address, bound.getPort()));
            }
            finally
            {
                first.setOption(StandardSocketOptions.SO_REUSEADDR, false);
            }
            new DatagramSocket(this, further.setOption(StandardSocketOptions.SO_REUSEADDR, false), eventLoop);
        }
        catch (final IOException unusable)
        {
            // The first socket serves this address.
            CloseHelper.quietClose(further);
        }
    }

    /** @param called the address of this machine to which the player is connected. It may be newer than the port. */
    synchronized void onOffer(final InetAddress called)
    {
        add(called);
        if (offers < UNTAKEN_OFFERS && ++offers == UNTAKEN_OFFERS && !playerHost.matches("localhost|127\\..*|::1"))
        {
            eventLoop.schedule(this::warnIfUnreached, UNTAKEN_S, TimeUnit.SECONDS);
        }
    }

    private void warnIfUnreached()
    {
        if (counters.received.get() == 0)
        {
            warn("no datagram has followed " + UNTAKEN_OFFERS + " offers to players; open the UDP port " +
                playerPort() + " of " + playerHost + " in the firewall, and forward it to this node");
        }
    }

    private void warn(final String sentence)
    {
        warnings.accept(ErrorCode.DATAGRAMS_UNAVAILABLE.exception(sentence).getMessage());
    }

    boolean isOpen()
    {
        return bound != null;
    }

    int playerPort()
    {
        return settings.playerPort != 0 ? settings.playerPort : bound.getPort();
    }

    byte[] certificateHashes()
    {
        return certificates == null ? new byte[0] : certificates.hashes();
    }

    /** Returns the event loop that an id names, whether it has that connection or not. */
    DatagramLoop loopOf(final long connectionId)
    {
        return loops.get(ConnectionIds.loopOf(connectionId) % loops.size());
    }

    void onReadComplete()
    {
        for (int i = 0; i < loops.size(); i++)
        {
            loops.get(i).onReadComplete();
        }
    }
}
