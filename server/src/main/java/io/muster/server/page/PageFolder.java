package io.muster.server.page;

import io.muster.node.text.StrayFiles;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** The files that browsers may read: those below one folder, without stray files. It blocks on the disk. */
record PageFolder(Path root) implements Page
{
    /** The result is also empty if the file is hidden, or if a link leads out of the folder. */
    @Override
    public Optional<PageFile> find(final String path)
    {
        try
        {
            // The folder itself may be a link, which a deployment switches.
            final Path folder = root.toRealPath();
            final Path named = folder.getFileSystem().getPath(path.replaceFirst("^/+", ""));
            return isHidden(named) ? Optional.empty() : Optional.of(folder.resolve(named).toRealPath())
                .filter((real) -> real.startsWith(folder) && !isHidden(folder.relativize(real)))
                .filter(Files::isRegularFile).map((real) -> new PageFile(real, null));
        }
        catch (final IOException | InvalidPathException none)
        {
            return Optional.empty();
        }
    }

    @Override
    public Stream<String> namesIn(final String directory)
    {
        return Stream.ofNullable(root.resolve(directory).toFile().list()).flatMap(Stream::of);
    }

    private static boolean isHidden(final Path path)
    {
        return StrayFiles.isStray(path.toString());
    }
}
