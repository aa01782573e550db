package io.muster.node.version;

import io.muster.codecs.Keyword;
import io.muster.node.disk.ScratchDirectory;
import io.muster.node.error.ErrorCode;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;

/**
 * One of the two files of a version. The <i>bundle</i> is a jar with the games, which has all else of the version below
 * {@code muster/}. The <i>public file</i> is a zip with what clients may read; game nodes derive it from the bundle.
 *
 * @param version the beginning of the SHA-256 of the bundle, as a keyword.
 */
public record VersionFile(long version, boolean isBundle)
{
    /** A larger bundle is refused with VERSION_TOO_LARGE. */
    public static final int BYTES_MAX = 128 << 20;

    /** The folder with these files: in the directory of a master, in a backup, and in a capture. */
    public static final String FOLDER = "versions";

    /** In a public file, the prefix of an empty entry that marks the balance data at the rest of its path. */
    public static final String READ_BY_SERVICES = "read-by-services/";

    /** Crockford's base 32, which has no letters that look like digits. */
    private static final String DIGITS = "0123456789abcdefghjkmnpqrstvwxyz";
    private static final int DIGIT_BITS = 5;

    public static VersionFile bundleOf(final long version)
    {
        return new VersionFile(version, true);
    }

    public static VersionFile publicOf(final long version)
    {
        return new VersionFile(version, false);
    }

    public static Stream<VersionFile> both(final long version)
    {
        return Stream.of(bundleOf(version), publicOf(version));
    }

    /** Returns the file with a name, or empty if no file of a version has such a name. */
    public static Optional<VersionFile> named(final String name)
    {
        return Optional.of(name).filter((it) -> it.matches("[0-9a-z]{12}\\.(jar|zip)"))
            .map((it) -> new VersionFile(Keyword.of(it.substring(0, Keyword.LENGTH_MAX)), it.endsWith(".jar")));
    }

    /** Returns the file with a name that a user has given. @throws CodedException TARGET_UNKNOWN. */
    public static VersionFile of(final String name)
    {
        return named(name).orElseThrow(() -> ErrorCode.TARGET_UNKNOWN.exception("no version has the file " + name));
    }

    /** Returns the result of a task that needs a temporary file. @throws CodedException VERSION_NOT_STORED. */
    public static <T> T withScratch(final FileTask<T> task)
    {
        File scratch = null;
        try
        {
            scratch = File.createTempFile("muster-version-", ".jar", ScratchDirectory.ofThisProcess().toFile());
            return task.run(scratch.toPath());
        }
        catch (final IOException | UncheckedIOException ex)
        {
            throw ErrorCode.VERSION_NOT_STORED.exception("cannot write a temporary file: " + ex.getMessage(), ex);
        }
        finally
        {
            Optional.ofNullable(scratch).ifPresent(File::delete);
        }
    }

    /** Work with a temporary file. */
    public interface FileTask<T>
    {
        T run(Path scratch) throws IOException;
    }

    /** Returns the version whose bundle has the contents of a file. */
    public static long versionOf(final Path bundle) throws IOException
    {
        try (DigestInputStream in =
            new DigestInputStream(Files.newInputStream(bundle), MessageDigest.getInstance("SHA-256")))
        {
            in.transferTo(OutputStream.nullOutputStream());
            final long bits = ByteBuffer.wrap(in.getMessageDigest().digest()).getLong();
            final StringBuilder name = new StringBuilder();
            for (int i = 1; i <= Keyword.LENGTH_MAX; i++)
            {
                name.append(DIGITS.charAt((int)(bits >>> Long.SIZE - i * DIGIT_BITS) & DIGITS.length() - 1));
            }
            return Keyword.of(name);
        }
        catch (final NoSuchAlgorithmException ex)
        {
            throw new IllegalStateException(ex);
        }
    }

    public String name()
    {
        return Keyword.text(version) + (isBundle ? ".jar" : ".zip");
    }

    /** True if a file has the contents of this one. A public file is only checked by the checksums of its entries. */
    public boolean isIn(final Path file)
    {
        try
        {
            return isBundle ? versionOf(file) == version : isZip(file);
        }
        catch (final IOException unreadable)
        {
            return false;
        }
    }

    private static boolean isZip(final Path file) throws IOException
    {
        new ZipFile(file.toFile()).close();
        try (ZipInputStream in = new ZipInputStream(Files.newInputStream(file)))
        {
            while (in.getNextEntry() != null)
            {
                in.closeEntry();
            }
            return true;
        }
    }
}
