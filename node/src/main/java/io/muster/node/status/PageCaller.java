package io.muster.node.status;

import io.muster.node.error.ErrorCode;
import io.muster.node.key.ClusterCertificates;
import io.muster.node.key.Encryption;
import io.muster.node.key.PageKey;
import io.muster.node.machine.Preflight;
import io.muster.node.status.HttpCaller.HttpReply;

import javax.net.ssl.SSLException;
import java.io.IOException;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Calls status pages and host agents. With a key, it uses TLS beyond loopback, and from the step {@code send} of the
 * key file everywhere. Nothing that a peer replies makes it use plain HTTP. Any thread may use it.
 */
public record PageCaller(HttpCaller http, PageKey key)
{
    /** A process that has just started needs longer for its first handshake than some callers wait for a page. */
    private static final int ENCRYPTED_TIMEOUT_MS_MIN = 2_000;
    /** The last warning about each address. Most callers take a failure for a process that is down, and say no more. */
    private static final Map<String, String> WARNINGS = new ConcurrentHashMap<>();

    /** As {@link HttpCaller#send}. @param url begins with {@code http:}. */
    public HttpReply send(final String url, final Map<String, String> headers, final byte[] bodyOrNull)
        throws IOException
    {
        final HttpReply own = OwnPages.replyOrNull(URI.create(url), bodyOrNull);
        if (own != null)
        {
            return own;
        }
        final Map<String, String> all = new HashMap<>(headers);
        key.proof().ifPresent((proof) -> all.put(HttpPageServer.PROOF_HEADER, proof));

        final HttpReply reply = sendByStep(url, all, bodyOrNull);
        if (reply.status() == HttpPageServer.FORBIDDEN && reply.text().startsWith(ErrorCode.PAGE_KEY_DIFFERS.code()))
        {
            warn(URI.create(url), "needs the cluster's key, which this process lacks");
        }
        return reply;
    }

    private HttpReply sendByStep(final String url, final Map<String, String> headers, final byte[] bodyOrNull)
        throws IOException
    {
        final URI target = URI.create(url);
        if (key.step().includes(Encryption.SEND) || key.proof().isPresent() && !Preflight.isLoopback(target.getHost()))
        {
            final Optional<ClusterCertificates> certificates = key.certificates();
            if (certificates.isPresent())
            {
                return sendEncrypted(target, certificates.get(), headers, bodyOrNull);
            }
            if (!Preflight.isLoopback(target.getHost()))
            {
                throw new IOException("the cluster's key file is not valid");
            }
        }
        final HttpReply reply = http.send(url, headers, bodyOrNull);
        if (reply.status() == HttpPageServer.UPGRADE_REQUIRED)
        {
            warn(target, "requires encryption, but this process has no key file with that step");
        }
        return reply;
    }

    private HttpReply sendEncrypted(final URI target, final ClusterCertificates certificates,
        final Map<String, String> headers, final byte[] bodyOrNull) throws IOException
    {
        try
        {
            // A kept connection may just be closing. The JDK then repeats a GET, but a POST would fail.
            return http.withReplyTimeout(Math.max(http.replyTimeoutMs(), ENCRYPTED_TIMEOUT_MS_MIN))
                .withPeers(bodyOrNull == null ? certificates.sharedSockets() : certificates.newSockets())
                .send("https:" + target.getRawSchemeSpecificPart(), headers, bodyOrNull);
        }
        catch (final SSLException ex)
        {
            // A connection that breaks, as when the peer stops, says nothing about its key.
            if (!(ex.getCause() instanceof IOException))
            {
                warn(target, "lacks the key file of this process, or a secret of it (" + ex.getMessage() + ")");
            }
            throw ex;
        }
    }

    private static void warn(final URI target, final String reason)
    {
        if (!reason.equals(WARNINGS.put(target.getRawAuthority(), reason)))
        {
            System.err.println("muster: " + ErrorCode.PAGE_KEY_DIFFERS.code() + " " + target.getRawAuthority() + " " +
                reason + "; see docs/operating/security.md");
        }
    }
}
