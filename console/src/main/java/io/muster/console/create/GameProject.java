package io.muster.console.create;

import io.muster.node.BuildVersion;
import io.muster.node.disk.DurableFiles;
import io.muster.server.project.ClientLanguage;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files of a new game project, from templates. The build has inserted the versions of Muster's libraries. */
final class GameProject
{
    private static final String WRAPPER = ".mvn/wrapper/maven-wrapper.properties";
    private static final String API = "muster-game-api";
    /** Two of the archive, and one of a checkout. */
    private static final List<String> API_DIRECTORIES = List.of("lib", "api", "game-api/target");

    private final Path root;
    private final String name;
    private final String packageName;
    private final String className;
    /** The checkout or the unpacked archive from which this command runs. */
    private final Path home = Path.of(System.getProperty("muster.root", "."));

    GameProject(final Path root, final String name)
    {
        this.root = root;
        this.name = name;
        packageName = "games." + name.replace("-", "");
        className = Stream.of(name.split("-"))
            .map((word) -> word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1))
            .collect(Collectors.joining());
    }

    /** @param isTyped true for a typed game with a page, false for a game of bytes. */
    void write(final boolean isTyped) throws IOException
    {
        for (final String suffix : List.of(".jar", "-sources.jar", "-javadoc.jar"))
        {
            copyApi(suffix);
        }
        final String path = packageName.replace('.', '/');
        final String kind = isTyped ? "typed/" : "bytes/";
        write("pom.txt", "pom.xml");
        write("muster.conf.txt", "muster.conf");
        write("gitignore.txt", ".gitignore");
        write(kind + "README.txt", "README.md");
        write("package-info.txt", "src/main/java/" + path + "/package-info.java");
        write(kind + "Game.txt", "src/main/java/" + path + "/" + className + ".java");
        write(kind + "GameTest.txt", "src/test/java/" + path + "/" + className + "Test.java");
        if (isTyped)
        {
            write("typed/rewards.json.txt", "config/rewards.json");
            write("typed/prices.json.txt", "config/prices.json");
            write("typed/Meta.txt", "src/main/java/" + path + "/" + serviceClass() + ".java");
            write("typed/MetaTest.txt", "src/test/java/" + path + "/" + serviceClass() + "Test.java");
            writePage();
        }
        else
        {
            write("src/main/resources/META-INF/services/io.muster.game.GameType", (packageName + "." + className +
                "$Type\n").getBytes(StandardCharsets.UTF_8));
        }
        write(WRAPPER, Files.readAllBytes(home.resolve(WRAPPER)));
        write("mvnw", Files.readAllBytes(home.resolve("mvnw")));
        root.resolve("mvnw").toFile().setExecutable(true);
    }

    private String serviceClass()
    {
        return className.startsWith("Meta") ? "Menu" : "Meta";
    }

    private void writePage() throws IOException
    {
        for (final String file :
            List.of("package.json", "tsconfig.json", "public/index.html", "src/main.ts", "src/field.ts", "src/menu.ts"))
        {
            write("typed/" + Path.of(file).getFileName() + ".txt", "web/" + file);
        }
        final Path sdk = home.resolve("client/typescript/src");
        try (Stream<Path> files = Files.walk(sdk))
        {
            for (final Path file : files.filter(Files::isRegularFile).toList())
            {
                write("lib/muster-client/" + sdk.relativize(file), Files.readAllBytes(file));
            }
        }
    }

    /** A copy in the project needs no repository, and cannot be mistaken for another build of the same version. */
    private void copyApi(final String suffix) throws IOException
    {
        final String jar = API + "-" + BuildVersion.NAME + suffix;
        final Path source = API_DIRECTORIES.stream().map((directory) -> home.resolve(directory).resolve(jar))
            .filter(Files::exists).findFirst().orElseThrow(() -> new NoSuchFileException(jar + " in " + home));
        write("lib/" + API + suffix, Files.readAllBytes(source));
    }

    private void write(final String template, final String file) throws IOException
    {
        try (InputStream stream = GameProject.class.getResourceAsStream(template))
        {
            write(file, new String(stream.readAllBytes(), StandardCharsets.UTF_8)
                .replace("__package__", packageName)
                .replace("__path__", packageName.replace('.', '/'))
                .replace("__Game__", className)
                .replace("__Meta__", serviceClass())
                .replace("__services__", ClientLanguage.servicesFileBeside(List.of(name)))
                .replace("__name__", name)
                .replace("__{", "${") // A property of the new project, which Muster's build must not replace.
                .getBytes(StandardCharsets.UTF_8));
        }
    }

    private void write(final String file, final byte[] content) throws IOException
    {
        DurableFiles.createDirectories(root.resolve(file).getParent());
        DurableFiles.write(root.resolve(file), content);
    }
}
