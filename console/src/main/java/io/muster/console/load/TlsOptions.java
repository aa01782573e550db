package io.muster.console.load;

import io.muster.client.Trust;
import io.muster.node.error.ErrorCode;
import picocli.CommandLine.Option;

import java.io.IOException;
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
        try
        {
            return trusted != null ? Trust.of(trusted) : isTls ? Trust.system() : null;
        }
        catch (final IOException ex)
        {
            throw ErrorCode.OPTION_INVALID.exception("--trust: " +
                (trusted.toFile().canRead() ? ex.getMessage() : "cannot read " + trusted), ex);
        }
    }
}
