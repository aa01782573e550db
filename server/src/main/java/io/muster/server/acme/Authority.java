package io.muster.server.acme;

import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The issuer of a server's certificates. Each method blocks, for a limited time. */
interface Authority
{
    /** A failed order. The message is a sentence for the operator. */
    final class OrderException extends Exception
    {
        private static final long serialVersionUID = 1;

        /** The authority wants no request before this time; {@link Instant#MIN} if it names none. */
        final Instant retryAfter;

        OrderException(final String sentence, final Instant retryAfter)
        {
            super(sentence);
            this.retryAfter = retryAfter;
        }
    }

    /** Returns the chain of a new certificate for a key. @param replacedOrNull the certificate that is renewed. */
    List<X509Certificate> order(KeyPair account, KeyPair key, X509Certificate replacedOrNull) throws OrderException;

    /** Returns the time at which the authority wants a certificate renewed, if it replies and names a time. */
    Optional<Instant> suggestedRenewal(KeyPair account, X509Certificate certificate);
}
