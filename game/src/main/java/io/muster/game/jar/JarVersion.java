package io.muster.game.jar;

import io.muster.codecs.Keyword;
import io.muster.game.Game;
import io.muster.game.GameType;
import io.muster.game.guard.StepChecks;
import io.muster.game.typed.TypedGameType;
import io.muster.node.version.VersionFile;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipFile;

/**
 * The class loader of one version of a jar, which adds {@link StepChecks} to its classes. Equal files have equal
 * checksums on all nodes.
 */
public final class JarVersion extends URLClassLoader
{
    static
    {
        registerAsParallelCapable();
    }

    private final JarFile classes;
    private final long checksum;
    private final long version;

    JarVersion(final File jar) throws IOException
    {
        super(new URL[]{jar.toURI().toURL()}, GameType.class.getClassLoader());
        classes = new JarFile(jar, true, ZipFile.OPEN_READ, Runtime.version());
        version = VersionFile.versionOf(jar.toPath());
        try (CheckedInputStream in = new CheckedInputStream(new FileInputStream(jar), new CRC32C()))
        {
            checksum = in.transferTo(OutputStream.nullOutputStream()) << Integer.SIZE | in.getChecksum().getValue();
        }
    }

    @Override
    protected Class<?> findClass(final String name) throws ClassNotFoundException
    {
        final JarEntry entry = classes.getJarEntry(name.replace('.', '/') + ".class");
        if (entry == null)
        {
            return super.findClass(name);
        }
        try (InputStream in = classes.getInputStream(entry))
        {
            final byte[] checked = StepChecks.addTo(in.readAllBytes());
            describePackage(name.substring(0, Math.max(0, name.lastIndexOf('.'))));
            return defineClass(name, checked, 0, checked.length, new CodeSource(getURLs()[0], entry.getCodeSigners()));
        }
        catch (final IOException ex)
        {
            throw new ClassNotFoundException(name, ex);
        }
    }

    /** Libraries read their version from their package, which has it from the manifest. */
    private synchronized void describePackage(final String name) throws IOException
    {
        if (getDefinedPackage(name) == null && classes.getManifest() != null)
        {
            definePackage(name, classes.getManifest(), getURLs()[0]);
        }
    }

    /** Returns the checksum of the jar that a game or a game type comes from; 0 for one on the class path. */
    public static long checksumOf(final Object gameOrType)
    {
        return gameOrType.getClass().getClassLoader() instanceof JarVersion version ? version.checksum : 0;
    }

    /** Returns the name of the version that a game or a game type comes from; 0 for one on the class path. */
    public static long versionOf(final Object gameOrType)
    {
        return gameOrType.getClass().getClassLoader() instanceof JarVersion loader ? loader.version : Keyword.NONE;
    }

    /** Returns the declarations of the newest version of a typed game as text; empty for a game of bytes. */
    public static String shapeOf(final GameType type)
    {
        return (type instanceof JarGameType ofJar ? ofJar.newest() : type) instanceof TypedGameType<?, ?> typed ?
            typed.shape().text() : "";
    }

    /** Returns the private copy of the jar that a game comes from; null for a game on the class path. */
    public static Path fileOf(final Game game)
    {
        return game.getClass().getClassLoader() instanceof JarVersion version ?
            Path.of(version.classes.getName()) : null;
    }
}
