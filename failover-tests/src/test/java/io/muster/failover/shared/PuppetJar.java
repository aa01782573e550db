package io.muster.failover.shared;

import io.muster.game.GameType;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;

/**
 * Packs the {@link Puppet} into a jar for {@code --games}. Commands that run in the process of the tests ignore a game
 * of a jar whose class is on their own class path. So the classes move to a package whose name has the same length,
 * which keeps the class files valid.
 */
public final class PuppetJar
{
    private static final String PACKAGE = "io/muster/failover/shared/";
    private static final String JAR_PACKAGE = "io/muster/failover/packed/";

    private PuppetJar()
    {
    }

    /** Writes {@code puppet.jar} into a folder, and returns the file. */
    public static Path writeTo(final Path folder) throws IOException
    {
        final Path file = folder.resolve("puppet.jar");
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file)))
        {
            for (final String name : List.of("Puppet.class", "Puppet$Type.class"))
            {
                try (InputStream in = Puppet.class.getResourceAsStream(name))
                {
                    final String bytes = new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
                    add(jar, JAR_PACKAGE + name, bytes.replace(PACKAGE, JAR_PACKAGE));
                }
            }
            add(jar, "META-INF/services/" + GameType.class.getName(), JAR_PACKAGE.replace('/', '.') + "Puppet$Type");
        }
        return file;
    }

    private static void add(final JarOutputStream jar, final String name, final String bytes) throws IOException
    {
        jar.putNextEntry(new JarEntry(name));
        jar.write(bytes.getBytes(StandardCharsets.ISO_8859_1));
    }
}
