package io.muster.session.key;

import io.muster.codecs.RefusalCode;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.List;
import java.util.function.Supplier;
import javax.crypto.Mac;
import javax.crypto.ShortBufferException;
import javax.crypto.spec.SecretKeySpec;

/**
 * Signs and checks the keys that prove the identity of a user: {@code version, keyId} (int32), {@code userId, expiry}
 * (epoch milliseconds), {@code clusterId, generation} (int64), all little endian, and the HmacSHA256 of these 40 bytes.
 * Every session node with the same secrets accepts them, so no state is stored. The master compares cluster and
 * generation with those of the user.
 * <p>
 * Owned by the session agent's thread.
 */
public final class UserKeys
{
    /** Length of a key. */
    public static final int KEY_BYTES = 72;

    private static final String ALGORITHM = "HmacSHA256";
    private static final int VERSION = 2;
    private static final int VERSION_OFFSET = 0;
    private static final int ID_OFFSET = 4;
    private static final int USER_OFFSET = 8;
    private static final int EXPIRY_OFFSET = 16;
    private static final int CLUSTER_OFFSET = 24;
    private static final int GENERATION_OFFSET = 32;
    private static final int MAC_OFFSET = 40;
    private static final int MAC_BYTES = KEY_BYTES - MAC_OFFSET;

    private final byte[] key = new byte[KEY_BYTES];
    private final UnsafeBuffer fields = new UnsafeBuffer(key);
    private final byte[] given = new byte[MAC_BYTES];
    private final byte[] expected = new byte[MAC_BYTES];
    private final Supplier<List<byte[]>> source;
    private final long lifetimeMs;
    private List<byte[]> secrets;
    private Mac[] macs;
    private int[] ids;

    /**
     * @param secrets    the first one signs; all are accepted.
     * @param lifetimeMs time after which a new key expires.
     */
    public UserKeys(final List<byte[]> secrets, final long lifetimeMs)
    {
        this(() -> secrets, lifetimeMs);
    }

    /**
     * @param source     supplies the secrets for each key, and another list after a change.
     * @param lifetimeMs time after which a new key expires.
     */
    public UserKeys(final Supplier<List<byte[]>> source, final long lifetimeMs)
    {
        this.source = source;
        this.lifetimeMs = lifetimeMs;
        refresh();
    }

    private void refresh()
    {
        final List<byte[]> latest = source.get();
        if (latest != secrets)
        {
            install(latest);
        }
    }

    private void install(final List<byte[]> latest)
    {
        secrets = latest;
        macs = new Mac[secrets.size()];
        ids = new int[macs.length];
        for (int i = 0; i < macs.length; i++)
        {
            macs[i] = macOf(secrets.get(i));
            ids[i] = idOf(secrets.get(i));
        }
    }

    /** Returns the expiry time of a key that is signed now. */
    public long expiresMs(final long nowMs)
    {
        return nowMs + lifetimeMs;
    }

    /**
     * Signs a key.
     *
     * @return {@link #KEY_BYTES} bytes, valid until the next call.
     */
    public byte[] sign(final long userId, final long clusterId, final long generation, final long expiresMs)
    {
        refresh();
        fields.putInt(VERSION_OFFSET, VERSION, ByteOrder.LITTLE_ENDIAN);
        fields.putInt(ID_OFFSET, ids[0], ByteOrder.LITTLE_ENDIAN);
        fields.putLong(USER_OFFSET, userId, ByteOrder.LITTLE_ENDIAN);
        fields.putLong(EXPIRY_OFFSET, expiresMs, ByteOrder.LITTLE_ENDIAN);
        fields.putLong(CLUSTER_OFFSET, clusterId, ByteOrder.LITTLE_ENDIAN);
        fields.putLong(GENERATION_OFFSET, generation, ByteOrder.LITTLE_ENDIAN);
        seal(macs[0], key, MAC_OFFSET);
        return key;
    }

    /**
     * Checks a key.
     *
     * @return NONE if {@link #userId} is proven; KEY_FORGED if the signature or the format is invalid; KEY_EXPIRED if
     *     the key is too old.
     */
    public RefusalCode check(final DirectBuffer buffer, final int offset, final int length, final long nowMs)
    {
        if (length != KEY_BYTES)
        {
            return RefusalCode.KEY_FORGED;
        }
        refresh();
        buffer.getBytes(offset, key);
        final int index = indexOf(fields.getInt(ID_OFFSET, ByteOrder.LITTLE_ENDIAN));
        if (index < 0 || fields.getInt(VERSION_OFFSET, ByteOrder.LITTLE_ENDIAN) != VERSION)
        {
            return RefusalCode.KEY_FORGED;
        }
        fields.getBytes(MAC_OFFSET, given);
        seal(macs[index], expected, 0);
        if (!MessageDigest.isEqual(given, expected)) // In constant time, so that a MAC cannot be guessed byte by byte.
        {
            return RefusalCode.KEY_FORGED;
        }
        return nowMs < fields.getLong(EXPIRY_OFFSET, ByteOrder.LITTLE_ENDIAN) ?
            RefusalCode.NONE : RefusalCode.KEY_EXPIRED;
    }

    /** Returns the user of the last valid key. */
    public long userId()
    {
        return fields.getLong(USER_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns the cluster of the last valid key. */
    public long clusterId()
    {
        return fields.getLong(CLUSTER_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns the generation of the last valid key. */
    public long generation()
    {
        return fields.getLong(GENERATION_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    /**
     * Returns a number for the keys of a new user that nobody can predict without the secret. It is computed and not
     * drawn, so that a simulation can repeat it.
     */
    public long newGeneration(final long clientId, final long connectionId, final long nowMs)
    {
        return new UnsafeBuffer(sign(clientId, connectionId, 0, nowMs)).getLong(MAC_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns a signature of the creation time of a ticket. The negative user id keeps it apart from all keys. */
    public long ticketProof(final long userId, final long eventSeq, final long content, final long createdMs)
    {
        sign(-userId, eventSeq, content, createdMs);
        return fields.getLong(MAC_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    private void seal(final Mac mac, final byte[] destination, final int offset)
    {
        try
        {
            mac.update(key, 0, MAC_OFFSET);
            mac.doFinal(destination, offset);
        }
        catch (final ShortBufferException ex)
        {
            throw new IllegalStateException(ex);
        }
    }

    private int indexOf(final int id)
    {
        for (int i = 0; i < ids.length; i++)
        {
            if (ids[i] == id)
            {
                return i;
            }
        }
        return -1;
    }

    private static Mac macOf(final byte[] secret)
    {
        try
        {
            final Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(secret, ALGORITHM));
            return mac;
        }
        catch (final GeneralSecurityException ex)
        {
            throw new CodedException(ErrorCode.BUG, "this JVM cannot sign keys: " + ex.getMessage(), ex);
        }
    }

    /** Returns an id that identifies a secret without revealing it, so that the lines of the file need no numbers. */
    private static int idOf(final byte[] secret)
    {
        try
        {
            return new UnsafeBuffer(MessageDigest.getInstance("SHA-256").digest(secret)).getInt(0);
        }
        catch (final GeneralSecurityException ex)
        {
            throw new CodedException(ErrorCode.BUG, "this JVM cannot sign keys: " + ex.getMessage(), ex);
        }
    }
}
