package io.muster.server.project;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The project's wrapper only notes its arguments, and exits with a given status. */
class ProjectTestsTest
{
    @TempDir
    private Path root;

    @ParameterizedTest
    @CsvSource({ "pom.xml, mvnw, -q -B test", "build.gradle, gradlew, --console=plain test" })
    void shouldRefuseAProjectWhoseTestsFail(final String build, final String wrapper, final String arguments)
        throws IOException
    {
        write(build, "<project/>");
        write("src/test/java/GameTest.java", "");
        write(wrapper, "echo $@ > runs");
        project().test();
        assertEquals(arguments, Files.readString(root.resolve("runs")).strip());

        write(wrapper, "exit 1");
        assertEquals(ErrorCode.TESTS_FAILED, assertThrows(CodedException.class, project()::test).error());
    }

    @Test
    void shouldNotStartMavenForAProjectWithoutTests() throws IOException
    {
        write("pom.xml", "<project/>");
        write("mvnw", "echo $@ > runs");

        project().test();

        assertFalse(Files.exists(root.resolve("runs")));
    }

    @Test
    void shouldNameTheByteOrderMarkOfASource() throws IOException
    {
        write("pom.xml", "<project/>");
        write("src/main/java/Game.java", "\uFEFFclass Game { }");

        final String message =
            assertThrows(CodedException.class, () -> project().build("", root.resolve("version.jar"))).getMessage();

        assertTrue(message.contains("Game.java begins with a byte order mark"), message);
    }

    private Project project()
    {
        return Project.of(root, root.resolve("target"), false);
    }

    private void write(final String path, final String text) throws IOException
    {
        Files.createDirectories(root.resolve(path).getParent());
        Files.writeString(root.resolve(path), text);
    }
}
