package io.muster.session;

import io.muster.node.settings.NodeSettings;
import io.muster.node.settings.Settings;
import io.muster.session.gateway.GatewaySettings;
import io.muster.session.list.ListSettings;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The settings of a session node: the gateway, timeouts of logins, and the file with the secrets. */
public final class SessionSettings
{
    public final GatewaySettings gateway;
    public final Path keyFile;
    public final long keyLifetimeMs;
    final String region;
    final ListSettings lists;
    final long loginMaxNs;
    final long accountLoginMaxNs;
    final long enterMaxNs;
    final long attachRetryNs;
    final long drainSettleNs;
    final int playerQueriesMax;
    final int chatRate;
    final boolean visitorChat;
    final boolean namesNearerNodes;
    final List<String> reservedNames;

    public SessionSettings(final Settings settings)
    {
        gateway = new GatewaySettings(settings);
        keyFile = Path.of(settings.file(
            "session.keyFile", null, "file with the secrets for users' keys: one a line in hexadecimal, mode 0600"));
        keyLifetimeMs = TimeUnit.NANOSECONDS.toMillis(settings.durationNs(
            "session.keyLifetime", "720h", "1s", "8760h",
            "time after which a user's key expires; each login gives a new one"));
        loginMaxNs = settings.durationNs(
            "session.loginMax", "10s", "100ms", "600s", "time within which a new connection must log in");
        accountLoginMaxNs = settings.durationNs("session.accountLoginMax", "30s", "1s", "600s",
            "time from a connection's first LoginAccount within which it must log in");
        enterMaxNs = settings.durationNs(
            "session.enterMax", "15s", "100ms", "600s", "timeout of the master's reply to a login");
        attachRetryNs = settings.durationNs(
            "session.attachRetry", "200ms", "10ms", "10s",
            "interval at which AttachSeat and FlushSeat are repeated without a reply");
        drainSettleNs = settings.durationNs("session.drainSettle", "5s", "0s", "600s",
            "time between the start of a drain and the first moved player, in which load balancers notice it");
        playerQueriesMax = settings.count(
            "session.playerQueriesMax", 8, 1, 100, "limit of pending queries for each player");
        chatRate = settings.count("session.chatRate", 1, 1, 1_000,
            "chat messages a second for a player; bursts may have five times as many");
        visitorChat = settings.flag("session.visitorChat", true,
            "visitors may send chat messages; only accounts can be muted");
        namesNearerNodes = settings.flag("session.nearerNodes", true,
            "SDKs move to the front node that runs their instance; false: this node relays their packets");
        region = NodeSettings.regionOf(settings);
        lists = new ListSettings(settings);
        reservedNames = Stream.of(settings.commaSeparated("session.reservedNames",
            "admin,administrator,moderator,muster,server,staff,support,system",
            "names that no player may have, and that no name may look like; separated by commas").split(","))
            .map(String::trim).filter((name) -> !name.isEmpty()).toList();
    }
}
