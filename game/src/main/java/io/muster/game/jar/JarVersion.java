package io.muster.game.jar;

import io.muster.game.Game;
import io.muster.game.GameType;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/** The class loader of one version of a jar. Equal files have equal checksums on all nodes. */
public final class JarVersion extends URLClassLoader
{
    static
    {
        registerAsParallelCapable();
    }

    private final long checksum;

    JarVersion(final File jar) throws IOException
    {
        super(new URL[]{jar.toURI().toURL()}, GameType.class.getClassLoader());
        try (CheckedInputStream in = new CheckedInputStream(new FileInputStream(jar), new CRC32C()))
        {
            checksum = in.transferTo(OutputStream.nullOutputStream()) << Integer.SIZE | in.getChecksum().getValue();
        }
    }

    /** Returns the checksum of the jar that a game comes from; 0 for a game on the class path. */
    public static long checksumOf(final Game game)
    {
        return game.getClass().getClassLoader() instanceof JarVersion version ? version.checksum : 0;
    }
}
