package io.muster.game.old;

import io.muster.game.GameType;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The file that tells a jar with today's rules from an old jar. The compiler writes it. A jar that the compiler has not
 * seen gets it when it becomes a version, so only stored versions and the jars of old compilers lack it.
 */
public final class JarMark
{
    /** Processes of 0.5 read this name, and the first word of the file. */
    public static final String FILE = "META-INF/muster/edition";

    /** The compiler of 0.5 wrote only the first word. */
    public static final String TEXT = "1 leave";

    /** The cause and the step for a jar of an old compiler. */
    public static final String UPGRADE_STEP = "an earlier release has compiled the jar without the checks that " +
        "protect saved data and hidden state; run `muster update` in its project, build the whole project again, " +
        "and generate the types of its clients again";

    private static final String GAME_TYPES = "META-INF/services/" + GameType.class.getName();

    /** A class loader of one jar. A class of any other loader has today's rules. */
    public interface Loader
    {
        /** True if the jar lacks the mark. */
        boolean isOld();

        /** True if the game may rely on getting no {@code leave} for a player that it has released. */
        default boolean releasesSilently()
        {
            return isOld();
        }

        /** True if the compiler has listed a top-level class in the jar, as it does since 0.5. */
        boolean lists(String className);
    }

    private JarMark()
    {
    }

    /** Returns the contents of the file. */
    public static byte[] bytes()
    {
        return (TEXT + "\n").getBytes(UTF_8);
    }

    public static boolean isIn(final ZipFile jar)
    {
        return jar.getEntry(FILE) != null;
    }

    /** True if the classes of a loader are those of an old jar. */
    public static boolean isOld(final ClassLoader loader)
    {
        return loader instanceof Loader jar && jar.isOld();
    }

    /** Returns {@link Loader#releasesSilently} for a jar. */
    public static boolean releasesSilently(final ZipFile jar) throws IOException
    {
        return !List.of(new String(bytesOf(jar, FILE), UTF_8).split("\\s+")).contains("leave");
    }

    /** True if a jar lacks the mark only because no compiler of Muster has seen it, as with {@code -proc:none}. */
    public static boolean isDueFor(final ZipFile jar) throws IOException
    {
        if (isIn(jar) || jar.getEntry("META-INF/muster/classes") != null ||
            jar.getEntry("META-INF/muster/services") != null)
        {
            return false;
        }
        for (final String type : new String(bytesOf(jar, GAME_TYPES), UTF_8).split("\\s+"))
        {
            if (new String(bytesOf(jar, type.replace('.', '/') + ".class"), ISO_8859_1)
                .contains("io/muster/game/typed/TypedGameType"))
            {
                return false;
            }
        }
        return true;
    }

    private static byte[] bytesOf(final ZipFile jar, final String path) throws IOException
    {
        final ZipEntry entry = jar.getEntry(path);
        try (InputStream in = entry == null ? InputStream.nullInputStream() : jar.getInputStream(entry))
        {
            return in.readNBytes(1 << 20);
        }
    }
}
