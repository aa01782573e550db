package io.muster.node.settings;

import io.muster.node.key.PageKey;
import io.muster.node.machine.Endpoint;

/**
 * The address of a status page and its secrets.
 *
 * @param port      0: there is no page.
 * @param tokenFile empty: no token.
 */
public record StatusSettings(String host, int port, String tokenFile, PageKey key)
{
    /** The name of the setting for {@link #tokenFile}. */
    public static final String TOKEN_FILE = "node.statusTokenFile";

    /** Describes a page without the cluster's key. */
    public StatusSettings(final String host, final int port, final String tokenFile)
    {
        this(host, port, tokenFile, PageKey.NONE);
    }

    /** Reads the settings of a session or game node. */
    public static StatusSettings of(final Settings settings, final PageKey key)
    {
        return new StatusSettings(
            Endpoint.withoutBrackets(settings.text(
                "node.statusHost", "127.0.0.1", "address of this machine on which the status page listens")),
            settings.count("node.statusPort", 0, 0, 65_535, "HTTP port of the status page; 0: no page"),
            tokenFileOf(settings),
            key);
    }

    /** Reads the file that contains the token. */
    public static String tokenFileOf(final Settings settings)
    {
        return settings.file(TOKEN_FILE, "",
            "contains the token for all pages but the probes; empty: no token, and these pages on loopback only");
    }
}
