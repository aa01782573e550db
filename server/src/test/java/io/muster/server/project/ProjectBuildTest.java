package io.muster.server.project;

import io.muster.node.error.CodedException;
import io.muster.node.version.ZipFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The project's {@code mvnw} only counts its runs. The test writes the jars that Maven would build. */
class ProjectBuildTest
{
    private static final String POM = """
        <project>
            <artifactId>toy</artifactId>
            <properties><maven.compiler.release>11</maven.compiler.release></properties>
            <dependencies><dependency><artifactId>library</artifactId><version>1</version></dependency></dependencies>
            <build>
                <finalName>without-libraries</finalName>
                <plugins><plugin><artifactId>maven-shade-plugin</artifactId></plugin></plugins>
            </build>
        </project>
        """;
    private static final String LIST = "META-INF/services/library.Plugin";

    @TempDir
    private Path root;

    @Test
    void shouldRunMavenOnlyOnceForEachPom() throws IOException
    {
        write("src/main/resources/" + LIST, "toy.Renamed");
        build(POM, "class First { }");
        final Map<String, byte[]> files = build(POM, "class Second { }");

        assertEquals(1, Files.readAllLines(root.resolve("runs")).size());
        assertEquals(Set.of("toy/Second.class", "library/data.txt", LIST), files.keySet());
        assertEquals("toy.Renamed\nlibrary.Own\n", new String(files.get(LIST), UTF_8));
        assertEquals(44 + 11, files.get("toy/Second.class")[7], "the major version of the class");

        build(POM.replace("<version>1", "<version>2"), "class Second { }");
        assertEquals(2, Files.readAllLines(root.resolve("runs")).size());
    }

    @Test
    void shouldRefuseSourcesThatNeedANewerJavaThanThePomNames()
    {
        assertThrows(CodedException.class, () -> build(POM, "record First() { }"));
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "<version>1<|<version>1-SNAPSHOT<", "maven-shade|kotlin-maven", "</plugin>|<relocations/></plugin>",
        "<build>|<profiles/><build>",
        "</dependencies>|<dependency><artifactId>x</artifactId><scope>provided</scope></dependency></dependencies>" })
    void shouldLeaveABuildOfItsOwnToMaven(final String change) throws IOException
    {
        final String[] oldAndNew = change.split("\\|");

        assertFalse(new ProjectPom(write("pom.xml", POM)).needsMaven());
        assertTrue(new ProjectPom(write("pom.xml", POM.replace(oldAndNew[0], oldAndNew[1]))).needsMaven());
    }

    private Map<String, byte[]> build(final String pom, final String source) throws IOException
    {
        write("pom.xml", pom);
        write("mvnw", "echo run >> runs");
        write("src/main/java/toy/Toy.java", "package toy; " + source);
        final Path target = Files.createDirectories(root.resolve("target"));
        ZipFiles.write(target.resolve("without-libraries.jar"),
            Map.of("toy/Old.class", new byte[0], LIST, "toy.Old".getBytes(UTF_8)));
        ZipFiles.write(target.resolve("toy.jar"), Map.of("toy/Old.class", new byte[0], "library/data.txt", new byte[0],
            LIST, "toy.Old\nlibrary.Own".getBytes(UTF_8)));
        final Path jar = new ProjectBuild(root, root.resolve("work")).run(new ProjectFiles(root, System.out::println));
        return ZipFiles.read(jar, (path) -> !path.startsWith("META-INF/muster/"), 1 << 20);
    }

    private Path write(final String path, final String text) throws IOException
    {
        Files.createDirectories(root.resolve(path).getParent());
        return Files.writeString(root.resolve(path), text);
    }
}
