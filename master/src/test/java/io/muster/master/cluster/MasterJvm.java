package io.muster.master.cluster;

import io.muster.master.MasterMemory;
import io.muster.master.MasterNode;
import io.muster.node.machine.ClassCache;
import org.agrona.IoUtil;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The command line of a replica. The replicas of the first cluster of a test process list their classes, and all later
 * ones start with a cache of these.
 */
final class MasterJvm
{
    private static final String CLASS_PATH = System.getProperty("java.class.path");
    private static final ClassCache.Program PROGRAM =
        new ClassCache.Program("master", MasterNode.class.getName(), CLASS_PATH);
    private static final List<String> JAVA = List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "--add-opens", "java.base/jdk.internal.misc=ALL-UNNAMED",
        "--add-opens", "java.base/java.util.zip=ALL-UNNAMED",
        "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:+PerfDisableSharedMem",
        "-Xmx384m", MasterMemory.jvmFlag());
    private static final ClassCache CACHE = temporaryCache();

    private static int clusters;

    private MasterJvm()
    {
    }

    static synchronized void onClusterStart()
    {
        if (++clusters == 2)
        {
            CACHE.create(
                PROGRAM, Stream.concat(JAVA.stream(), Stream.of(ClassCache.LINKED)).toList(), CACHE.directory());
        }
    }

    /** @param build classes that come before those of this build, or null. */
    static synchronized List<String> command(final Path build)
    {
        final List<String> command = new ArrayList<>(JAVA);
        if (clusters == 1)
        {
            command.add(ClassCache.listFlag(CACHE.directory()));
        }
        command.addAll(build == null ? CACHE.flags(PROGRAM) : List.of("-cp", build + File.pathSeparator + CLASS_PATH));
        command.add(PROGRAM.mainClass());

        return command;
    }

    private static ClassCache temporaryCache()
    {
        try
        {
            final Path directory = Files.createTempDirectory("muster-classes-");
            Runtime.getRuntime().addShutdownHook(new Thread(() -> IoUtil.delete(directory.toFile(), true)));
            return new ClassCache(directory);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
