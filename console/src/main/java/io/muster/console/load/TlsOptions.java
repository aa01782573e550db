package io.muster.console.load;

import io.muster.client.Trust;
import io.muster.node.tls.PemFile;
import picocli.CommandLine.Option;

import java.nio.file.Path;
import javax.net.ssl.SSLContext;

/** The options with which simulated players reach session nodes that have a certificate. */
public final class TlsOptions
{
    @Option(names = "--tls", description = "connect with TLS, and trust the authorities that the JVM trusts")
    private boolean isTls;

    @Option(
        names = "--trust",
        paramLabel = "FILE",
        description = "connect with TLS, and trust only the certificates of this PEM file")
    private Path trusted;

    /** Returns the context for the players, or null for no TLS. */
    public SSLContext context()
    {
        return trusted != null ? PemFile.trusting("--trust", trusted) : isTls ? Trust.system() : null;
    }
}
