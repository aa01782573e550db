package io.muster.codecs.datagram;

import javax.crypto.Cipher;
import javax.crypto.ShortBufferException;
import javax.crypto.spec.SecretKeySpec;
import java.security.GeneralSecurityException;

/**
 * AES in the mode CCM of RFC 3610, with a nonce of 13 bytes. It needs only the block cipher, which is all that Mono
 * has. The JDK's own authenticated ciphers would allocate for each nonce.
 * <p>
 * A packet is a header, which stays readable, then the text, then the tag.
 */
final class AesCcm
{
    static final int NONCE_BYTES = 13;

    private static final int BLOCK_BYTES = 16;
    private static final int HAS_HEADER = 0x40;
    /** The flag for lengths and counters of two bytes. */
    private static final int TWO_BYTES = 1;

    private final byte[] block = new byte[BLOCK_BYTES];
    private final byte[] mac = new byte[BLOCK_BYTES];
    private final byte[] pad = new byte[BLOCK_BYTES];
    private final Cipher aes;
    private final int tagBytes;

    AesCcm(final byte[] key, final int tagBytes)
    {
        this.tagBytes = tagBytes;
        try
        {
            aes = Cipher.getInstance("AES/ECB/NoPadding");
            aes.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(key, "AES"));
        }
        catch (final GeneralSecurityException ex)
        {
            throw new IllegalStateException("every JDK has AES", ex);
        }
    }

    /** Encrypts the text in place, and appends the tag. @param headerBytes 1 to 14. */
    void seal(final byte[] nonce, final byte[] packet, final int headerBytes, final int textBytes)
    {
        authenticate(nonce, packet, headerBytes, textBytes);
        System.arraycopy(mac, 0, packet, headerBytes + textBytes, tagBytes);
        applyKeyStream(nonce, packet, headerBytes, textBytes);
    }

    /** Decrypts the text in place. Returns false if the tag is wrong; the text means nothing then. */
    boolean open(final byte[] nonce, final byte[] packet, final int headerBytes, final int textBytes)
    {
        applyKeyStream(nonce, packet, headerBytes, textBytes);
        authenticate(nonce, packet, headerBytes, textBytes);
        int difference = 0;
        for (int i = 0; i < tagBytes; i++)
        {
            difference |= mac[i] ^ packet[headerBytes + textBytes + i];
        }
        return difference == 0;
    }

    private void authenticate(final byte[] nonce, final byte[] packet, final int headerBytes, final int textBytes)
    {
        encrypt(HAS_HEADER | (tagBytes - 2) / 2 << 3 | TWO_BYTES, nonce, textBytes, mac);
        mac[1] ^= (byte)headerBytes;
        absorb(packet, 0, headerBytes, 2);
        for (int at = 0; at < textBytes; at += BLOCK_BYTES)
        {
            absorb(packet, headerBytes + at, Math.min(BLOCK_BYTES, textBytes - at), 0);
        }
        encrypt(TWO_BYTES, nonce, 0, pad);
        xor(pad, 0, mac, 0, BLOCK_BYTES);
    }

    private void absorb(final byte[] packet, final int offset, final int length, final int blockOffset)
    {
        System.arraycopy(mac, 0, block, 0, BLOCK_BYTES);
        xor(packet, offset, block, blockOffset, length);
        encryptBlock(mac);
    }

    private void applyKeyStream(final byte[] nonce, final byte[] packet, final int offset, final int length)
    {
        for (int at = 0; at < length; at += BLOCK_BYTES)
        {
            encrypt(TWO_BYTES, nonce, at / BLOCK_BYTES + 1, pad);
            xor(pad, 0, packet, offset + at, Math.min(BLOCK_BYTES, length - at));
        }
    }

    private void encrypt(final int flags, final byte[] nonce, final int number, final byte[] result)
    {
        block[0] = (byte)flags;
        System.arraycopy(nonce, 0, block, 1, NONCE_BYTES);
        block[BLOCK_BYTES - 2] = (byte)(number >>> Byte.SIZE);
        block[BLOCK_BYTES - 1] = (byte)number;
        encryptBlock(result);
    }

    private void encryptBlock(final byte[] result)
    {
        try
        {
            aes.update(block, 0, BLOCK_BYTES, result, 0);
        }
        catch (final ShortBufferException ex)
        {
            throw new IllegalStateException(ex);
        }
    }

    private static void xor(final byte[] from, final int start, final byte[] to, final int offset, final int length)
    {
        for (int i = 0; i < length; i++)
        {
            to[offset + i] ^= from[start + i];
        }
    }
}
