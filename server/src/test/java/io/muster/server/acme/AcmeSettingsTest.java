package io.muster.server.acme;

import io.muster.node.error.CodedException;
import io.muster.node.settings.Settings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class AcmeSettingsTest
{
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "Play.Example.COM. | play.example.com",
        "B\u00DCcher.example | xn--bcher-kva.example",
        "xn--fa-hia.example | xn--fa-hia.example",
        "b.example , a.example,B.example, | b.example a.example" })
    void shouldReadNamesAsPeopleWriteThem(final String given, final String expected)
    {
        assertEquals(expected, String.join(" ", read(AcmeSettings.DOMAIN, given, 1).domains()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "server.domain | 192.0.2.1 | is an IP address",
        "server.domain | [2001:db8::1] | is an IP address",
        "server.domain | https://play.example.com/ | give only the name",
        "server.domain | play.example.com:443 | give only the name",
        "server.domain | *.example.com | is a wildcard",
        "server.domain | my-game | is no full name",
        "server.domain | . | is no full name",
        "server.domain | fa\u00DF.example | begins with xn--",
        "server.domain | a..example | is no domain name",
        "server.domain | a_b.example | is no domain name",
        "server.domain | a.example b.example | is no domain name",
        "server.acmeUrl | http://127.0.0.1/dir | must be https://",
        "server.acmeUrl | not a URL | must be https://",
        "server.acmeTrustFile | nowhere.pem | M0101 server.acmeTrustFile",
        "session.tlsCertFile | cert.pem | M0107 command line: session.tlsCertFile: with server.domain",
        "session.tlsKeyFile | key.pem | remove one of the two" })
    void shouldRejectASetting(final String name, final String value, final String expected)
    {
        final String message = assertThrows(CodedException.class, () -> read(name, value, 1)).getMessage();

        assertTrue(message.contains(expected), message);
    }

    @Test
    void shouldRejectADomainForSeveralServers()
    {
        assertTrue(assertThrows(CodedException.class, () -> read("server.httpPort", "8080", 3)).getMessage()
            .contains("is for one server"));
    }

    private static AcmeSettings read(final String name, final String value, final int servers)
    {
        final Map<String, String> given =
            new HashMap<>(Map.of(AcmeSettings.DOMAIN, "play.example.com", "server.acmeUrl", "https://127.0.0.1/dir"));
        given.put(name, value);
        return AcmeSettings.of(Settings.of(null, given), Path.of("data"), servers).orElseThrow();
    }
}
