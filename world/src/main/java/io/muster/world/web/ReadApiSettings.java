package io.muster.world.web;

import io.muster.node.machine.Endpoint;
import io.muster.node.settings.Settings;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The settings of the read API. */
public final class ReadApiSettings
{
    private static final Pattern ORIGIN = Pattern.compile("\\*|[a-z][a-z0-9+.-]*://[a-z0-9.:\\[\\]_-]+");

    public final String host;
    public final int port;
    final List<String> origins;
    final int proxies;
    final int addressRate;
    final int addressBurst;
    final int addressConnectionsMax;
    final int connectionsMax;
    final long cacheNs;
    public final long idleNs;

    public ReadApiSettings(final Settings settings)
    {
        host = Endpoint.withoutBrackets(
            settings.text("readApi.host", "127.0.0.1", "address of this machine on which the read API listens"));
        port = settings.count("readApi.port", 0, 0, 65_535, "HTTP port of the read API for web sites; 0: off");
        // A browser leaves the default port out of its origin.
        origins = Stream.of(settings.commaSeparated("readApi.corsOrigins", "",
            "web sites whose scripts may call the read API, such as https://example.com; * for all").split(","))
            .map((origin) -> origin.strip().toLowerCase(Locale.ROOT))
            .map((origin) -> origin.replaceFirst("^(https://.*):443$|^(http://.*):80$", "$1$2"))
            .filter((origin) -> !origin.isEmpty()).toList();
        proxies = settings.count("readApi.proxies", 0, 0, 8,
            "proxies in front of the read API that each append an address to X-Forwarded-For");
        addressRate = settings.count("readApi.addressRate", 20, 1, 1_000_000, "requests a second of one address");
        addressBurst = settings.count("readApi.addressBurst", 100, 1, 1_000_000, "requests at once of one address");
        addressConnectionsMax = settings.count(
            "readApi.addressConnectionsMax", 64, 1, 65_536, "connections of one address; ignored behind proxies");
        connectionsMax = settings.count("readApi.connectionsMax", 512, 1, 65_536, "connections of all addresses");
        cacheNs = settings.durationNs("readApi.cacheTime", "1s", "0s", "3600s", "time for which a reply is reused");
        idleNs = settings.durationNs("readApi.idleTimeout", "75s", "1s", "3600s",
            "time for which a connection stays open after a reply; keep it above that of a load balancer");
        origins.forEach((origin) -> settings.require(ORIGIN.matcher(origin).matches(),
            "readApi.corsOrigins: '" + origin + "' is not an origin such as https://example.com, without a path"));
    }

    public boolean isOn()
    {
        return port != 0;
    }
}
