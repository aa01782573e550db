package io.muster.session.datagram;

import io.muster.node.machine.Endpoint;
import io.muster.node.settings.Settings;

/** The settings of the UDP port for players. */
public final class DatagramSettings
{
    final boolean isEnabled;
    final boolean hasWebProxy;
    final String host;
    final int port;
    final int playerPort;

    /** @param hasWebProxy true if players come through a proxy of HTTP, and so need a UDP port that is named. */
    public DatagramSettings(final Settings settings, final boolean hasWebProxy)
    {
        final boolean isWanted =
            settings.flag("session.datagrams", false, "SDKs play over UDP, and browsers over WebTransport");
        this.hasWebProxy = hasWebProxy;
        host = Endpoint.withoutBrackets(
            settings.text("session.udpHost", "", "address of the UDP port; empty: session.host"));
        port = settings.count("session.udpPort", 0, 0, 65_535, "UDP port for players; 0: session.webSocketPort");
        playerPort = settings.count(
            "session.playerUdpPort", 0, 0, 65_535, "UDP port that players receive; 0: the one of this machine");
        isEnabled = isWanted && (!hasWebProxy || playerPort != 0);
    }
}
