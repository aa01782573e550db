package io.muster.replay.backup;

import io.muster.node.disk.BlockGzip;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import java.util.zip.ZipException;

/**
 * A file of a backup with its hashes. The name, the size and the hashes are those of the plain content, also if the
 * file is stored compressed.
 *
 * @param name   relative to the backup's directory.
 * @param sha256 of the whole file, in hexadecimal.
 * @param crcs   CRC-32C of each block of {@link #BLOCK_BYTES}, eight hexadecimal digits each. They locate damage.
 */
record BackupFile(String name, long bytes, String sha256, String crcs)
{
    /** Size of a block. */
    static final int BLOCK_BYTES = 64 * 1024;

    private static final int DIGITS = 8;
    private static final Pattern INNER_PATH = Pattern.compile("(?!/|(.*/)?\\.\\.(/|$))\\P{Cntrl}+");
    private static final Pattern SHA256 = Pattern.compile("\\p{XDigit}{64}");

    /** Reads a file of a backup, in either form. */
    static BackupFile of(final Path backup, final Path file) throws IOException
    {
        return of(backup.relativize(file).toString(), BlockGzip.open(file));
    }

    /** Reads and closes a stream. Content that cannot be inflated to its end gets an empty hash. */
    static BackupFile of(final String name, final InputStream stream) throws IOException
    {
        final MessageDigest hash = newHash();
        final StringBuilder crcs = new StringBuilder();
        final byte[] block = new byte[BLOCK_BYTES];
        long bytes = 0;
        try (stream)
        {
            for (int length = stream.readNBytes(block, 0, BLOCK_BYTES); length > 0;
                length = stream.readNBytes(block, 0, BLOCK_BYTES))
            {
                final CRC32C crc = new CRC32C();
                crc.update(block, 0, length);
                crcs.append(HexFormat.of().toHexDigits((int)crc.getValue()));
                hash.update(block, 0, length);
                bytes += length;
            }
        }
        catch (final ZipException | EOFException damaged)
        {
            return new BackupFile(name, bytes, "", crcs.toString());
        }
        return new BackupFile(name, bytes, HexFormat.of().formatHex(hash.digest()), crcs.toString());
    }

    static MessageDigest newHash()
    {
        try
        {
            return MessageDigest.getInstance("SHA-256");
        }
        catch (final NoSuchAlgorithmException ex)
        {
            throw new IllegalStateException(ex);
        }
    }

    /** True if the name stays inside the backup, and the hash can be part of a key. */
    boolean isWellFormed()
    {
        return name != null && sha256 != null && INNER_PATH.matcher(name).matches() && SHA256.matcher(sha256).matches();
    }

    /** True for a database of the store or of the accounts. */
    boolean isDatabase()
    {
        return name.startsWith(StoreFiles.NAME + "/");
    }

    /** True for a file with the ratings of visitors. */
    boolean isRatings()
    {
        return name.startsWith(RatingFiles.NAME + "/");
    }

    /** True for a file that a compressed backup compresses. Aeron must read its lists, and versions are archives. */
    boolean isCompressible()
    {
        return isDatabase() || isRatings() || name.startsWith("archive/") && name.endsWith(".rec");
    }

    /** True for a file that never changes, such as one of a version. The backups in a bucket share it. */
    boolean isShared()
    {
        return !isDatabase() && !isRatings() && !name.startsWith("archive/") && !name.startsWith("cluster/");
    }

    /** Returns the offset of the first block that differs from another state of this file, or -1. */
    long firstDifference(final BackupFile other)
    {
        if (sha256.equals(other.sha256))
        {
            return -1;
        }
        final int blocks = Math.min(crcs.length(), other.crcs.length()) / DIGITS;
        for (int i = 0; i < blocks; i++)
        {
            if (!crcs.regionMatches(i * DIGITS, other.crcs, i * DIGITS, DIGITS))
            {
                return (long)i * BLOCK_BYTES;
            }
        }
        return (long)blocks * BLOCK_BYTES;
    }
}
