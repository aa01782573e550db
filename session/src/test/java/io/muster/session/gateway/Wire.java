package io.muster.session.gateway;

/** A framing with or without TLS. The cipher suites of a client select the version and the node's library. */
enum Wire
{
    TCP(false),
    TCP_BORING_13(false, Suites.BORING_13),
    TCP_BORING_12(false, Suites.BORING_12),
    TCP_JDK_13(false, Suites.JDK_13),
    TCP_JDK_12(false, Suites.JDK_12),
    WEB_SOCKET(true),
    WEB_SOCKET_BORING_13(true, Suites.BORING_13),
    WEB_SOCKET_BORING_12(true, Suites.BORING_12),
    WEB_SOCKET_JDK_13(true, Suites.JDK_13),
    WEB_SOCKET_JDK_12(true, Suites.JDK_12);

    final boolean isWebSocket;
    final String[] suites;

    Wire(final boolean isWebSocket, final String... suites)
    {
        this.isWebSocket = isWebSocket;
        this.suites = suites;
    }

    boolean hasTls()
    {
        return suites.length > 0;
    }

    private static final class Suites
    {
        static final String[] BORING_13 = { "TLS_AES_128_GCM_SHA256" };
        static final String[] BORING_12 =
            { "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256", "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256" };
        static final String[] JDK_13 = { "TLS_AES_256_GCM_SHA384" };
        static final String[] JDK_12 = { "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384" };
    }
}
