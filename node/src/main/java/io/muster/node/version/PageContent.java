package io.muster.node.version;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * The bytes of a file of a large page. All paths and all versions with these bytes share one file, named by the hash.
 *
 * @param hash the SHA-256, in lower-case hexadecimal.
 */
public record PageContent(String hash, int length)
{
    /** The pattern of a hash. */
    public static final String HASH = "[0-9a-f]{64}";

    /** The folder with the contents, inside each {@link VersionFile#FOLDER} of a master or a backup. */
    public static final String FOLDER = "page";

    /** Reads a file of at most {@link PageIndex#BYTES_MAX}. */
    public static PageContent of(final Path file) throws IOException
    {
        return of(Files.newInputStream(file));
    }

    /** Does the same for the stream of a file, and closes the stream. */
    public static PageContent of(final InputStream file) throws IOException
    {
        final MessageDigest digest = newDigest();
        final int length = (int)read(file, digest);
        return new PageContent(HexFormat.of().formatHex(digest.digest()), length);
    }

    public static MessageDigest newDigest()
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

    /** Adds a file to a digest, and returns its length. */
    public static long read(final Path file, final MessageDigest digest) throws IOException
    {
        return read(Files.newInputStream(file), digest);
    }

    private static long read(final InputStream file, final MessageDigest digest) throws IOException
    {
        try (InputStream in = new DigestInputStream(file, digest))
        {
            return in.transferTo(OutputStream.nullOutputStream());
        }
    }

    /** Returns the place of this content in the directory of a master or of a backup. */
    public Path in(final Path dir)
    {
        return dir.resolve(VersionFile.FOLDER).resolve(FOLDER).resolve(hash);
    }

    /** True if a file has this content. */
    public boolean isIn(final Path file)
    {
        try
        {
            return Files.size(file) == length && equals(of(file));
        }
        catch (final IOException unreadable)
        {
            return false;
        }
    }
}
