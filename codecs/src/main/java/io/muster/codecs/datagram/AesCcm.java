package io.muster.codecs.datagram;

import org.agrona.BitUtil;

import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.security.GeneralSecurityException;
import java.util.Arrays;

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
    /** The first block, the header, and the longest text. */
    private static final int FORMATTED_BYTES_MAX = BitUtil.align(2 * BLOCK_BYTES + UdpEnvelope.BYTES_MAX, BLOCK_BYTES);

    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.nativeOrder());
    /** The input and the output of the ciphers. Many players share a thread, whose arrays stay in the cache. */
    private static final ThreadLocal<byte[][]> BLOCKS = ThreadLocal.withInitial(() -> new byte[2][FORMATTED_BYTES_MAX]);

    private final byte[] tag = new byte[BLOCK_BYTES];
    /** Each cipher takes all blocks of a packet in one call, which costs much less than a call for each. */
    private final Cipher chained;
    private final Cipher single;
    private final int tagBytes;

    AesCcm(final byte[] key, final int tagBytes)
    {
        this.tagBytes = tagBytes;
        try
        {
            final SecretKeySpec secret = new SecretKeySpec(key, "AES");
            chained = Cipher.getInstance("AES/CBC/NoPadding");
            chained.init(Cipher.ENCRYPT_MODE, secret, new IvParameterSpec(new byte[BLOCK_BYTES]));
            single = Cipher.getInstance("AES/ECB/NoPadding");
            single.init(Cipher.ENCRYPT_MODE, secret);
        }
        catch (final GeneralSecurityException ex)
        {
            throw new IllegalStateException("every JDK has AES", ex);
        }
    }

    /** Encrypts the text in place, and appends the tag. @param headerBytes 1 to 14. */
    void seal(final byte[] nonce, final byte[] packet, final int headerBytes, final int textBytes)
    {
        final byte[][] blocks = BLOCKS.get();
        authenticate(nonce, packet, headerBytes, textBytes, blocks);
        System.arraycopy(tag, 0, packet, headerBytes + textBytes, tagBytes);
        applyKeyStream(nonce, packet, headerBytes, textBytes, blocks);
    }

    /** Decrypts the text in place. Returns false if the tag is wrong; the text means nothing then. */
    boolean open(final byte[] nonce, final byte[] packet, final int headerBytes, final int textBytes)
    {
        final byte[][] blocks = BLOCKS.get();
        applyKeyStream(nonce, packet, headerBytes, textBytes, blocks);
        authenticate(nonce, packet, headerBytes, textBytes, blocks);
        int difference = 0;
        for (int i = 0; i < tagBytes; i++)
        {
            difference |= tag[i] ^ packet[headerBytes + textBytes + i];
        }
        return difference == 0;
    }

    /** Computes the CBC-MAC of a header and a plain text, to {@link #tag}. */
    private void authenticate(
        final byte[] nonce, final byte[] packet, final int headerBytes, final int textBytes, final byte[][] blocks)
    {
        final byte[] in = blocks[0];
        final int length = 2 * BLOCK_BYTES + BitUtil.align(textBytes, BLOCK_BYTES);
        Arrays.fill(in, BLOCK_BYTES, length, (byte)0);
        putBlock(in, 0, HAS_HEADER | (tagBytes - 2) / 2 << 3 | TWO_BYTES, nonce, textBytes);
        in[BLOCK_BYTES + 1] = (byte)headerBytes;
        System.arraycopy(packet, 0, in, BLOCK_BYTES + 2, headerBytes);
        System.arraycopy(packet, headerBytes, in, 2 * BLOCK_BYTES, textBytes);
        encrypt(chained, blocks, length);
        System.arraycopy(blocks[1], length - BLOCK_BYTES, tag, 0, BLOCK_BYTES);
    }

    /** Encrypts or decrypts the text and the tag after it. The first block of the stream is for the tag. */
    private void applyKeyStream(
        final byte[] nonce, final byte[] packet, final int offset, final int length, final byte[][] blocks)
    {
        final int count = 1 + Math.ceilDiv(length, BLOCK_BYTES);
        for (int i = 0; i < count; i++)
        {
            putBlock(blocks[0], i * BLOCK_BYTES, TWO_BYTES, nonce, i);
        }
        encrypt(single, blocks, count * BLOCK_BYTES);
        xor(blocks[1], BLOCK_BYTES, packet, offset, length);
        xor(blocks[1], 0, packet, offset + length, tagBytes);
    }

    private static void putBlock(final byte[] to, final int at, final int flags, final byte[] nonce, final int number)
    {
        to[at] = (byte)flags;
        System.arraycopy(nonce, 0, to, at + 1, NONCE_BYTES);
        to[at + BLOCK_BYTES - 2] = (byte)(number >>> Byte.SIZE);
        to[at + BLOCK_BYTES - 1] = (byte)number;
    }

    private static void encrypt(final Cipher cipher, final byte[][] blocks, final int length)
    {
        try
        {
            cipher.doFinal(blocks[0], 0, length, blocks[1], 0);
        }
        catch (final GeneralSecurityException ex)
        {
            throw new IllegalStateException(ex);
        }
    }

    private static void xor(final byte[] from, final int start, final byte[] to, final int offset, final int length)
    {
        int i = 0;
        for (; i + Long.BYTES <= length; i += Long.BYTES)
        {
            WORDS.set(to, offset + i, (long)WORDS.get(to, offset + i) ^ (long)WORDS.get(from, start + i));
        }
        for (; i < length; i++)
        {
            to[offset + i] ^= from[start + i];
        }
    }
}
