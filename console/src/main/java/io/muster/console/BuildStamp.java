package io.muster.console;

import java.io.File;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Tells {@code muster.cmd} if a checkout must be built again, since a batch file cannot compare the times of files. */
public final class BuildStamp
{
    private static final Set<String> NO_SOURCES = Set.of("target", "node_modules", "Build~", "test");

    private BuildStamp()
    {
    }

    /** Exits with 1 if a source of the checkout in the first argument is newer than the last build. */
    public static void main(final String[] args)
    {
        System.exit(isCurrent(new File(args[0])) ? 0 : 1);
    }

    /** A game in the checkout is no module, since its sources are in another package. */
    static boolean isCurrent(final File root)
    {
        final long builtMs = new File(root, "console/target/muster.stamp").lastModified();
        return Stream.concat(Stream.of(new File(root, "pom.xml")),
            childrenOf(root).filter((it) -> new File(it, "src/main/java/io/muster").exists()))
            .noneMatch((it) -> hasNewer(it, builtMs));
    }

    private static boolean hasNewer(final File file, final long builtMs)
    {
        return file.isFile() ? file.lastModified() > builtMs :
            !NO_SOURCES.contains(file.getName()) && childrenOf(file).anyMatch((it) -> hasNewer(it, builtMs));
    }

    private static Stream<File> childrenOf(final File folder)
    {
        return Stream.of(Objects.requireNonNullElse(folder.listFiles(), new File[0]));
    }
}
