package io.muster.benchmarks;

import io.muster.game.GameType;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;

/** Packs a game of the benchmarks, which no node runs by itself. */
public final class GameJarWriter
{
    private GameJarWriter()
    {
    }

    /** Writes a jar with all classes of the one source file that has the game types, and returns the jar. */
    public static Path write(final Path file, final Class<?>... types) throws IOException
    {
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file)))
        {
            jar.putNextEntry(new JarEntry("META-INF/services/" + GameType.class.getName()));
            for (final Class<?> type : types)
            {
                jar.write((type.getName() + "\n").getBytes(StandardCharsets.UTF_8));
            }
            for (final Class<?> member : types[0].getNestMembers())
            {
                final String name = member.getName().replace('.', '/') + ".class";
                try (InputStream bytes = member.getResourceAsStream("/" + name))
                {
                    jar.putNextEntry(new JarEntry(name));
                    bytes.transferTo(jar);
                }
            }
        }
        return file;
    }
}
