package io.muster.session.tls;

import io.netty.handler.ssl.OpenSslPrivateKeyMethod;

import javax.crypto.Cipher;
import javax.net.ssl.SSLEngine;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.util.Map;

/**
 * Uses an RSA key on behalf of BoringSSL. Netty calls this class on the threads of the {@link HandshakeQueue}.
 * BoringSSL itself would sign on the event loop, where each handshake would delay all players by milliseconds.
 */
final class RsaSigner implements OpenSslPrivateKeyMethod
{
    /** The length of the hash in bits, for each signature scheme of TLS. */
    private static final Map<Integer, Integer> PSS_BITS =
        Map.of(SSL_SIGN_RSA_PSS_RSAE_SHA256, 256, SSL_SIGN_RSA_PSS_RSAE_SHA384, 384, SSL_SIGN_RSA_PSS_RSAE_SHA512, 512);
    private static final Map<Integer, String> PKCS1_NAMES = Map.of(
        SSL_SIGN_RSA_PKCS1_SHA1, "SHA1withRSA", SSL_SIGN_RSA_PKCS1_SHA256, "SHA256withRSA",
        SSL_SIGN_RSA_PKCS1_SHA384, "SHA384withRSA", SSL_SIGN_RSA_PKCS1_SHA512, "SHA512withRSA");

    private final PrivateKey key;

    RsaSigner(final PrivateKey key)
    {
        this.key = key;
    }

    @Override
    public byte[] sign(final SSLEngine engine, final int scheme, final byte[] input) throws GeneralSecurityException
    {
        final Integer bits = PSS_BITS.get(scheme);
        final Signature signature = Signature.getInstance(bits == null ? PKCS1_NAMES.get(scheme) : "RSASSA-PSS");
        if (bits != null)
        {
            final String hash = "SHA-" + bits;
            signature.setParameter(new PSSParameterSpec(
                hash, "MGF1", new MGF1ParameterSpec(hash), bits / Byte.SIZE, PSSParameterSpec.TRAILER_FIELD_BC));
        }
        signature.initSign(key);
        signature.update(input);
        return signature.sign();
    }

    /** BoringSSL checks the padding itself, in constant time. */
    @Override
    public byte[] decrypt(final SSLEngine engine, final byte[] input) throws GeneralSecurityException
    {
        final Cipher cipher = Cipher.getInstance("RSA/ECB/NoPadding");
        cipher.init(Cipher.DECRYPT_MODE, key);
        return cipher.doFinal(input);
    }
}
