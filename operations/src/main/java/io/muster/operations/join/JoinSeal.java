package io.muster.operations.join;

import javax.crypto.Cipher;
import javax.crypto.KeyAgreement;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/**
 * One end of the exchange in which a machine joins. The exchange needs no certificate, since only its two ends know
 * the secret of the token.
 * <p>
 * A message is the sender's public key of X25519, a nonce, and a text under AES-256-GCM with that public key as
 * associated data. The key of the request is an HMAC-SHA256 under the token's secret. The key of the reply also covers
 * the secret that both key pairs agree on. So a token that is found later, as in the history of a shell, does not open
 * a recorded reply, and a repeated request is of use only to the machine that has made it.
 */
public final class JoinSeal
{
    private static final String CURVE = "X25519";
    private static final String MAC = "HmacSHA256";
    /** The length of a public key in the encoding of X.509. */
    private static final int KEY_BYTES = 44;
    private static final int NONCE_BYTES = 12;
    private static final int HEAD_BYTES = KEY_BYTES + NONCE_BYTES;
    private static final int TAG_BYTES = 16;

    private final JoinToken token;
    private final byte[] publicKey;
    private final byte[] privateKey;

    /** @param keyPair a result of {@link #newKeyPair}. */
    public JoinSeal(final JoinToken token, final byte[] keyPair)
    {
        this.token = token;
        publicKey = Arrays.copyOf(keyPair, KEY_BYTES);
        privateKey = Arrays.copyOfRange(keyPair, KEY_BYTES, keyPair.length);
    }

    /** Returns a public key, followed by its private key. */
    public static byte[] newKeyPair()
    {
        try
        {
            final KeyPair pair = KeyPairGenerator.getInstance(CURVE).generateKeyPair();
            final byte[] secret = pair.getPrivate().getEncoded();

            return ByteBuffer.allocate(KEY_BYTES + secret.length)
                .put(pair.getPublic().getEncoded()).put(secret).array();
        }
        catch (final GeneralSecurityException ex)
        {
            throw new IllegalStateException("every JDK has " + CURVE, ex);
        }
    }

    /** Returns the public key of the sender of a message, in hexadecimal. */
    public static String senderOf(final byte[] message)
    {
        return HexFormat.of().formatHex(message, 0, KEY_BYTES);
    }

    public byte[] sealRequest(final byte[] text) throws GeneralSecurityException
    {
        return seal(text, requestKey());
    }

    /** Returns empty unless a holder of the token has sealed exactly these bytes. */
    public Optional<byte[]> openRequest(final byte[] request)
    {
        return open(request, false);
    }

    /** Seals a text that only the sender of a request can open. */
    public byte[] sealReply(final byte[] text, final byte[] request) throws GeneralSecurityException
    {
        final byte[] machine = Arrays.copyOf(request, KEY_BYTES);

        return seal(text, key("muster join reply", agree(machine), machine, publicKey));
    }

    /** Returns empty unless a holder of the token has sealed exactly these bytes for this end. */
    public Optional<byte[]> openReply(final byte[] reply)
    {
        return open(reply, true);
    }

    private byte[] seal(final byte[] text, final byte[] key) throws GeneralSecurityException
    {
        final byte[] nonce = new byte[NONCE_BYTES];
        new SecureRandom().nextBytes(nonce);
        final byte[] message = ByteBuffer.allocate(HEAD_BYTES + text.length + TAG_BYTES)
            .put(publicKey).put(nonce).array();
        cipher(Cipher.ENCRYPT_MODE, key, message).doFinal(text, 0, text.length, message, HEAD_BYTES);

        return message;
    }

    private Optional<byte[]> open(final byte[] message, final boolean isReply)
    {
        if (message.length < HEAD_BYTES + TAG_BYTES)
        {
            return Optional.empty();
        }
        try
        {
            final byte[] sender = Arrays.copyOf(message, KEY_BYTES);
            final byte[] key = isReply ? key("muster join reply", agree(sender), publicKey, sender) : requestKey();

            return Optional.of(
                cipher(Cipher.DECRYPT_MODE, key, message).doFinal(message, HEAD_BYTES, message.length - HEAD_BYTES));
        }
        catch (final GeneralSecurityException forged)
        {
            return Optional.empty();
        }
    }

    private static Cipher cipher(final int mode, final byte[] key, final byte[] message) throws GeneralSecurityException
    {
        final Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, new SecretKeySpec(key, "AES"),
            new GCMParameterSpec(TAG_BYTES * Byte.SIZE, message, KEY_BYTES, NONCE_BYTES));
        cipher.updateAAD(message, 0, KEY_BYTES);

        return cipher;
    }

    private byte[] agree(final byte[] otherKey) throws GeneralSecurityException
    {
        final KeyFactory keys = KeyFactory.getInstance(CURVE);
        final KeyAgreement agreement = KeyAgreement.getInstance(CURVE);
        agreement.init(keys.generatePrivate(new PKCS8EncodedKeySpec(privateKey)));
        agreement.doPhase(keys.generatePublic(new X509EncodedKeySpec(otherKey)), true);

        return agreement.generateSecret();
    }

    private byte[] requestKey() throws GeneralSecurityException
    {
        return key("muster join request");
    }

    private byte[] key(final String purpose, final byte[]... parts) throws GeneralSecurityException
    {
        final Mac mac = Mac.getInstance(MAC);
        mac.init(new SecretKeySpec(HexFormat.of().parseHex(token.secret()), MAC));
        mac.update(purpose.getBytes(StandardCharsets.US_ASCII));
        Arrays.stream(parts).forEach(mac::update);

        return mac.doFinal();
    }
}
