package io.muster.failover.upgrade;

import io.muster.console.Muster;
import io.muster.failover.MusterProcess;
import io.muster.node.disk.FileTrees;
import io.muster.operations.local.JvmCommandLine;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Directories with the command {@code muster} of a release, or of the present sources. */
public final class MusterBuilds
{
    /** The release whose processes work together with those of this build. */
    public static final String LAST_RELEASE = "92ab0af9";

    private static final int BUILD_S = 600;

    private MusterBuilds()
    {
    }

    /**
     * Returns the command of a release. The system property {@code release.COMMIT} may name the directory of a build.
     * Otherwise the release is taken from the history and built once for all checkouts, which may run at the same time.
     */
    public static Path released(final String commit) throws IOException
    {
        final String given = System.getProperty("release." + commit);
        if (given != null)
        {
            return Path.of(given, "muster").toAbsolutePath();
        }
        final Path releases =
            Files.createDirectories(Path.of(System.getProperty("user.home"), ".cache/muster/releases"));
        try (FileChannel lock = FileChannel.open(releases.resolve(commit + ".lock"), CREATE, WRITE))
        {
            lock.lock();
            return build(releases, commit);
        }
    }

    private static Path build(final Path releases, final String commit) throws IOException
    {
        final Path build = releases.resolve(commit);
        if (Files.notExists(build.resolve("complete")))
        {
            final String archive = releases.resolve(commit + ".tar").toString();
            final MusterProcess git =
                run(releases, "git", "-C", NextRelease.root().toString(), "archive", "--output", archive, commit);
            assumeTrue(git.exitStatus() == 0, () -> "release " + commit + " is not in the history: " + git.text());
            FileTrees.delete(build);
            // The launch script builds again if a source is newer than its build, so the files get the present time.
            require(run(releases, "tar", "-xmf", archive, "-C", Files.createDirectories(build).toString()));
            require(run(releases, build.resolve("muster").toString(), "--version"));
            Files.createFile(build.resolve("complete"));
        }
        return build.resolve("muster");
    }

    /** Creates a directory with the command of the present sources, for host agents. */
    public static void installPresent(final Path directory) throws IOException
    {
        final String command = String.join("' '", JvmCommandLine.command(Muster.class, JvmCommandLine.QUICK_START));
        final Path script = Files.createDirectories(directory).resolve("muster");
        Files.writeString(script, "#!/bin/sh\nexec '" + command + "' \"$@\"\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private static MusterProcess run(final Path folder, final String... command)
    {
        return MusterProcess.start(folder, List.of(command)).awaitEnd(BUILD_S);
    }

    private static void require(final MusterProcess process)
    {
        assertEquals(0, process.exitStatus(), process::text);
    }
}
