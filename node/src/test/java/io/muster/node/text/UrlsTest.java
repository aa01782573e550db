package io.muster.node.text;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class UrlsTest
{
    @ParameterizedTest
    @CsvSource({ "games%2Bmail%40example.com, games+mail@example.com", "a+b@c.de, a+b@c.de", "j%C3%BCrgen%24, jürgen$",
        "ada%acme.com, ada%acme.com", "100%, 100%", "a%2540, a%40" })
    void shouldDecodeAUserOnce(final String given, final String user)
    {
        assertEquals(user, UrlUser.decoded(given));
    }

    @ParameterizedTest
    @CsvSource({ "https://game:hidden@example.com/v2, a user or a password", "example.com/hidden, begin with https://",
        "HTTPS://example.com, lower case", "https://example.com/hidden key, character 27", "https://, no host",
        "https://my_crm/hidden, a host of letters", "https://example.com:70000, above 65535", "'', missing",
        "http://example.com/hidden, loopback" })
    void shouldNameTheFaultOfAUrlAndNoPartOfIt(final String url, final String cause)
    {
        final String fault = WebUrls.secureFaultOf(url);

        assertTrue(fault.contains(cause) && !fault.contains("hidden"), fault);
    }

    @ParameterizedTest
    @ValueSource(strings = { "https://example.com/@ada?to=a@b.de", "http://[::1]:8080", "http://localhost/" })
    void shouldAcceptAUrl(final String url)
    {
        assertEquals("", WebUrls.secureFaultOf(url));
    }
}
