package io.muster.node.settings;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class MasterMembersTest
{
    @Test
    void shouldCalculateTheEndpointsOfEachReplica()
    {
        final MasterMembers members = MasterMembers.parse("2=c:20020, 0=a:20000,1=b:20010");

        assertEquals(3, members.all().size());
        assertEquals("0=a:20000,1=b:20010,2=c:20020", members.ingressEndpoints());
        assertEquals("c:20025", members.member(2).endpoint(MasterMembers.ReplicaPort.QUERIES));
        assertEquals(20_017, members.member(1).port(MasterMembers.ReplicaPort.STATUS));
        assertThrows(CodedException.class, () -> members.member(3));
    }

    /** Nodes and other replicas would try to connect to it. */
    @Test
    void shouldRejectAWildcard()
    {
        final CodedException ex = assertThrows(
            CodedException.class, () -> MasterMembers.parse("0=0.0.0.0:20000,1=b:20010,2=c:20020"));

        assertEquals(ErrorCode.HOST_WILDCARD, ex.error());
    }

    @Test
    void shouldAcceptIpv6AddressesInBrackets()
    {
        final MasterMembers members = MasterMembers.parse("0=[::1]:20000,1=[fd00::2]:20010");

        assertEquals("::1", members.member(0).host());
        assertEquals("0=[::1]:20000,1=[fd00::2]:20010", members.ingressEndpoints());
        assertEquals("[fd00::2]:20017", members.member(1).endpoint(MasterMembers.ReplicaPort.STATUS));
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "", "0", "0=a", "0=a:", "a=a:20000", "0=a:80", "0=a:65535", "0=a:20000,", "0=a:20000,0=b:20000",
        "0=::1:20000", "0=[::1]", "0=[a]b:20000",
        "0=a:1024,1=a:1034,2=a:1044,3=a:1054,4=a:1064,5=a:1074,6=a:1084,7=a:1094" })
    void shouldRejectAnInvalidListOfReplicas(final String text)
    {
        final CodedException ex = assertThrows(CodedException.class, () -> MasterMembers.parse(text));

        assertEquals(ErrorCode.SETTING_MALFORMED, ex.error());
    }
}
