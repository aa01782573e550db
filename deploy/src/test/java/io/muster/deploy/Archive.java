package io.muster.deploy;

import io.muster.node.BuildVersion;
import org.agrona.IoUtil;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The archive that the build has made, unpacked once for each test process into a path with a space. */
final class Archive
{
    static final Path ROOT = unpack();

    private Archive()
    {
    }

    static String path(final String file)
    {
        return ROOT.resolve(file).toString();
    }

    static String text(final String file) throws IOException
    {
        return Files.readString(ROOT.resolve(file));
    }

    private static Path unpack()
    {
        try
        {
            final Path folder = Files.createTempDirectory(Path.of("target").toRealPath(), "unpacked ");
            Runtime.getRuntime().addShutdownHook(new Thread(() -> IoUtil.delete(folder.toFile(), true)));
            final String name = "muster-" + BuildVersion.NAME;
            Execution.of("tar", "-xzf", "target/" + name + ".tar.gz", "-C", folder.toString()).requireSuccess();
            return folder.resolve(name);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
