package io.muster.session.limit;

import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ConnectionLimitsTest
{
    private final ConnectionLimits limits = new ConnectionLimits(
        new LimitSettings(Settings.of(null, Map.of("session.addressConnectionsMax", "1")), 10),
        new Counters().counter("bytes", "bytes in use"));

    @ParameterizedTest
    @CsvSource({
        "192.0.2.1, 192.0.2.1, true",
        "192.0.2.1, 192.0.2.2, false",
        "2001:db8:0:1::1, 2001:db8:0:1:ffff:ffff:ffff:ffff, true",
        "2001:db8:0:1::1, 2001:db8:0:2::1, false",
        "64:ff9b::192.0.2.1, 192.0.2.1, true",
        "64:ff9b::192.0.2.1, 64:ff9b::192.0.2.2, false"
    })
    void shouldCountAnAddressOrAnIpv6Network(final String first, final String second, final boolean isSame)
        throws UnknownHostException
    {
        assertTrue(limits.admit(InetAddress.getByName(first)));
        assertEquals(!isSame, limits.admit(InetAddress.getByName(second)));
    }

    @Test
    void shouldForgetAnAddressWithoutConnections() throws UnknownHostException
    {
        final InetAddress address = InetAddress.getByName("2001:db8::1");
        assertTrue(limits.admit(address));
        assertFalse(limits.admit(address));
        limits.release(InetAddress.getByName("2001:db8::1"));
        assertTrue(limits.admit(address));
    }
}
