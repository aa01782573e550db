package io.muster.failover;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** The launch script {@code ./muster}, in a copy of the project whose path has spaces. */
class LaunchScriptTest
{
    private static final int ENDS_S = 60;
    private static final Path ROOT = Path.of(System.getProperty("muster.root"));
    private static final Path FLAGS = Path.of("operations/target/classes/io/muster/operations/local/jvm.properties");
    private static final Path LIBRARIES = Path.of("console/target/lib");

    @TempDir
    private Path folder;
    private Path copy;

    @BeforeEach
    void copyProject() throws IOException
    {
        assumeTrue(Files.exists(ROOT.resolve(LIBRARIES)), "the class path of ./muster is made by `package`");
        copy = Files.createDirectory(folder.resolve("a path with spaces"));
        for (final String module : modules())
        {
            Files.createDirectory(copy.resolve(module));
        }
        Files.createDirectories(copy.resolve(FLAGS).getParent());
        Files.createSymbolicLink(copy.resolve(FLAGS), ROOT.resolve(FLAGS));
        Files.createDirectories(copy.resolve(LIBRARIES).getParent());
        Files.createSymbolicLink(copy.resolve(LIBRARIES), ROOT.resolve(LIBRARIES));
        Files.copy(ROOT.resolve("pom.xml"), copy.resolve("pom.xml"));
        Files.copy(ROOT.resolve("muster"), copy.resolve("muster"));
        Files.createFile(copy.resolve("console/target/muster.stamp"));
    }

    /** Returns the modules of the root pom that have code for the command. */
    static List<String> modules() throws IOException
    {
        return Pattern.compile("<module>(.+)</module>").matcher(Files.readString(ROOT.resolve("pom.xml"))).results()
            .map((module) -> module.group(1))
            .filter((module) -> Files.exists(ROOT.resolve(module).resolve("src/main"))).toList();
    }

    private void breakTheBuild() throws IOException
    {
        Files.writeString(copy.resolve("mvnw"), "#!/bin/sh\necho no build here >&2\nexit 1\n");
        assertTrue(copy.resolve("mvnw").toFile().setExecutable(true));
    }

    private MusterProcess run(final String... words)
    {
        return MusterProcess.start(folder, List.of(words)).awaitEnd(ENDS_S);
    }

    @Test
    void shouldStartFromAnyDirectoryAndThroughASymbolicLinkWithoutAWarning() throws IOException
    {
        final Path link = Files.createSymbolicLink(folder.resolve("link"), copy.resolve("muster"));

        final MusterProcess run = run(link.toString(), "--version");

        assertEquals(0, run.exitStatus(), run::text);
        assertTrue(run.out().startsWith("Muster "), run::text);
        assertEquals("", run.err());
    }

    @Test
    void shouldReportAJavaHomeWithoutJava()
    {
        final MusterProcess run = run("env", "JAVA_HOME=/nowhere", copy.resolve("muster").toString(), "--version");

        assertEquals(3, run.exitStatus(), run::text);
        assertEquals("muster: M0211 JAVA_HOME is /nowhere, and no bin/java is there\n", run.err());
    }

    @Test
    void shouldRefuseAnOlderJava() throws IOException
    {
        final Path java = Files.createFile(Files.createDirectories(folder.resolve("jdk/bin")).resolve("java"));
        assertTrue(java.toFile().setExecutable(true));
        Files.writeString(folder.resolve("jdk/release"), "JAVA_VERSION=\"21.0.4\"\n");

        final MusterProcess run =
            run("env", "JAVA_HOME=" + folder.resolve("jdk"), copy.resolve("muster").toString(), "--version");

        assertEquals(3, run.exitStatus(), run::text);
        assertEquals("muster: M0211 " + java + " is Java 21; Muster needs 25 or later\n", run.err());
    }

    @ParameterizedTest
    @MethodSource("modules")
    void shouldBuildWhenASourceIsNewer(final String module) throws IOException
    {
        breakTheBuild();
        final Instant built = Files.getLastModifiedTime(copy.resolve("console/target/muster.stamp")).toInstant();
        Files.setLastModifiedTime(
            Files.createFile(copy.resolve(module).resolve("Changed.java")), FileTime.from(built.plusSeconds(1)));

        final MusterProcess run = run(copy.resolve("muster").toString(), "--version");

        assertTrue(run.err().contains("no build here\n"), () -> "is_built of ./muster ignores the module " + module);
    }

    @Test
    void shouldDropTheLibrariesOfAnEarlierPom() throws IOException
    {
        breakTheBuild();
        Files.setLastModifiedTime(copy.resolve("console/target/muster.stamp"), FileTime.fromMillis(0));

        run(copy.resolve("muster").toString(), "--version");

        assertTrue(Files.notExists(copy.resolve(LIBRARIES)));
    }

    @Test
    void shouldBuildForTheFirstTimeAndReportAFailedBuild() throws IOException
    {
        breakTheBuild();
        final Path stamp = copy.resolve("console/target/muster.stamp");
        Files.delete(stamp);

        final MusterProcess run = run(copy.resolve("muster").toString(), "--version");

        assertEquals(3, run.exitStatus(), run::text);
        assertTrue(run.err().startsWith("muster: building for the first time"), run::text);
        assertTrue(run.err().contains("no build here\n"), run::text);
        assertTrue(run.err().endsWith("muster: M0212 the build failed, for the reason above\n"), run::text);
        assertTrue(Files.notExists(stamp), "a failed build must be tried again");
    }
}
