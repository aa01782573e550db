package io.muster.console.create;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files of a new game project, from templates. The build has inserted the versions of Muster's libraries. */
final class GameProject
{
    private static final String WRAPPER = ".mvn/wrapper/maven-wrapper.properties";

    private final Path root;
    private final String name;
    private final String packageName;
    private final String className;
    private final Path wrapper;

    GameProject(final Path root, final String name)
    {
        this.root = root;
        this.name = name;
        packageName = "games." + name.replace("-", "");
        className = Stream.of(name.split("-"))
            .map((word) -> word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1))
            .collect(Collectors.joining());
        final String muster = System.getProperty("muster.root");
        wrapper = muster == null || !Files.exists(Path.of(muster, WRAPPER)) ? null : Path.of(muster);
    }

    void write() throws IOException
    {
        final String path = packageName.replace('.', '/');
        write("pom.txt", "pom.xml");
        write("README.txt", "README.md");
        write("Game.txt", "src/main/java/" + path + "/" + className + ".java");
        write("GameTest.txt", "src/test/java/" + path + "/" + className + "Test.java");
        write("src/main/resources/META-INF/services/io.muster.game.GameType", (packageName + "." + className +
            "$Type\n").getBytes(StandardCharsets.UTF_8));
        if (wrapper != null)
        {
            write(WRAPPER, Files.readAllBytes(wrapper.resolve(WRAPPER)));
            write("mvnw", Files.readAllBytes(wrapper.resolve("mvnw")));
            root.resolve("mvnw").toFile().setExecutable(true);
        }
    }

    private void write(final String template, final String file) throws IOException
    {
        try (InputStream stream = GameProject.class.getResourceAsStream(template))
        {
            write(file, new String(stream.readAllBytes(), StandardCharsets.UTF_8)
                .replace("__package__", packageName)
                .replace("__path__", packageName.replace('.', '/'))
                .replace("__Game__", className)
                .replace("__name__", name)
                .replace("__build__", wrapper == null ? "mvn" : "./mvnw")
                .getBytes(StandardCharsets.UTF_8));
        }
    }

    private void write(final String file, final byte[] content) throws IOException
    {
        Files.createDirectories(root.resolve(file).getParent());
        Files.write(root.resolve(file), content);
    }
}
