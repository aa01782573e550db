package io.muster.server.acme;

import io.muster.node.error.ErrorCode;
import io.muster.node.settings.Settings;
import io.muster.node.tls.PemFile;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/**
 * The settings of a server that gets its own certificate.
 *
 * @param domains     the names of the certificate. Players receive the first.
 * @param directory   the address of the authority.
 * @param trustOrNull the roots for that address; null for those of the JVM.
 * @param folder      has the keys and the certificate.
 */
public record AcmeSettings(List<String> domains, URI directory, SSLContext trustOrNull, int httpPort, Path folder)
{
    public static final String DOMAIN = "server.domain";

    private static final String URL = "server.acmeUrl";
    private static final String TRUST_FILE = "server.acmeTrustFile";
    private static final String HTTP_PORT = "server.httpPort";
    private static final String CERT_FILE = "session.tlsCertFile";
    private static final String KEY_FILE = "session.tlsKeyFile";

    /** Reads the settings, and returns none for a server without a domain. */
    public static Optional<AcmeSettings> of(final Settings settings, final Path data, final int serverCount)
    {
        final List<String> domains = DomainNames.parse(settings.commaSeparated(
            DOMAIN, "", "names for which serve gets a certificate, and opens the ports 443 and 80"));
        final String url = settings.text(URL, "https://acme-v02.api.letsencrypt.org/directory",
            "ACME directory of the authority, whose terms server.domain accepts");
        final String trustFile = settings.file(TRUST_FILE, "", "PEM file with the root of a private authority");
        final int httpPort =
            settings.count(HTTP_PORT, 80, 1, 65_535, "port for the authority's check and the redirect to HTTPS");
        settings.warnOfUnused(DOMAIN, !domains.isEmpty(), URL, TRUST_FILE, HTTP_PORT);
        if (domains.isEmpty())
        {
            return Optional.empty();
        }
        Stream.of(CERT_FILE, KEY_FILE).forEach((name) -> settings.rejectGiven(
            name, "with server.domain (--domain) the server gets its own certificate; remove one of the two"));
        settings.require(serverCount == 1, "server.domain (--domain) is for one server, since the authority's check " +
            "may reach any of several; give them session.tlsCertFile");
        return Optional.of(new AcmeSettings(domains, directoryOf(url),
            trustFile.isEmpty() ? null : PemFile.trusting(TRUST_FILE, Path.of(trustFile)), httpPort,
            data.resolve("acme")));
    }

    private static URI directoryOf(final String url)
    {
        final String refusal = URL + " must be https://HOST/PATH, not \"" + url + "\"";
        try
        {
            final URI directory = new URI(url);
            if ("https".equals(directory.getScheme()) && directory.getHost() != null)
            {
                return directory;
            }
            throw ErrorCode.SETTING_MALFORMED.exception(refusal);
        }
        catch (final URISyntaxException ex)
        {
            throw ErrorCode.SETTING_MALFORMED.exception(refusal, ex);
        }
    }

    /** Returns the defaults of the session node that follow from a domain. */
    public Map<String, String> defaults()
    {
        final String file = certificateFile().toString();
        return Map.of("session.host", "0.0.0.0", "session.webSocketPort", "443", "session.playerHost", domains.get(0),
            CERT_FILE, file, KEY_FILE, file);
    }

    Path certificateFile()
    {
        return folder.resolve("certificate.pem");
    }

    /** Returns the names and the authority. A certificate that was ordered with another text is replaced. */
    String order()
    {
        return String.join(", ", domains.stream().sorted().toList()) + " from " + directory.toASCIIString();
    }
}
