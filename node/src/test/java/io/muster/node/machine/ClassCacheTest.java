package io.muster.node.machine;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.agrona.BitUtil;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ClassCacheTest
{
    private static final List<String> JAVA = List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");
    private static final String FROM_CACHE = "org.agrona.BitUtil source: shared objects file";

    @TempDir
    private Path folder;
    private Path jar;
    private ClassCache cache;
    private ClassCache.Program program;

    /** A program in a directory, which loads a class from a jar. */
    static final class JarUser
    {
        public static void main(final String[] args)
        {
            System.out.println(BitUtil.isPowerOfTwo(2));
        }
    }

    @BeforeEach
    void copyJar() throws Exception
    {
        jar = Files.copy(sourceOf(BitUtil.class), folder.resolve("agrona.jar"));
        cache = new ClassCache(folder.resolve("cache"));
        program = new ClassCache.Program(
            "sample", JarUser.class.getName(), sourceOf(JarUser.class) + File.pathSeparator + jar);
    }

    private static Path sourceOf(final Class<?> type) throws Exception
    {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }

    @Test
    void shouldSupplyClassesUntilAJarChanges() throws IOException
    {
        assertFalse(run(ClassCache.listFlag(folder)).contains(FROM_CACHE));

        cache.create(program, JAVA, folder);
        assertTrue(run("-Xshare:on").contains(FROM_CACHE));

        assertTrue(jar.toFile().setLastModified(System.currentTimeMillis() + 2_000));
        assertFalse(run("-Xshare:on").contains(FROM_CACHE));
    }

    @Test
    void shouldReportADirectoryThatCannotBeCreated() throws IOException
    {
        Files.createFile(cache.directory());

        assertEquals(ErrorCode.FILE_UNWRITABLE,
            assertThrows(CodedException.class, () -> cache.create(program, JAVA, folder)).error());
    }

    /** Returns the output, which names the source of each class. */
    private String run(final String flag) throws IOException
    {
        final List<String> command = new ArrayList<>(JAVA);
        command.addAll(List.of(flag, "-Xlog:class+load"));
        command.addAll(cache.flags(program));
        command.add(program.mainClass());
        final Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.onExit().join().exitValue(), output);

        return output;
    }
}
