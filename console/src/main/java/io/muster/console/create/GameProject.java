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
        writeBuild("");
        final String path = packageName.replace('.', '/');
        final String kind = isTyped ? "typed/" : "bytes/";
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
    }

    /** Copies the dungeon game, whose template has real sources so that linters can check them. */
    void writeDungeon() throws IOException
    {
        writeBuild(filled("dungeon-libraries.txt"));
        final Path template = home.resolve("templates/dungeon");
        for (final Path file : filesIn(template))
        {
            final byte[] content = Files.readAllBytes(file);
            write(renamed(template.relativize(file).toString()), file.toString().endsWith(".png") ? content :
                renamed(new String(content, StandardCharsets.UTF_8)).getBytes(StandardCharsets.UTF_8));
        }
        copySdk();
    }

    private String renamed(final String text)
    {
        return text.replace("my-game", name).replace("games.dungeon", packageName)
            .replace("java/games/dungeon", "java/" + packageName.replace('.', '/'));
    }

    /** @param libraries further dependencies, as lines of the pom. */
    private void writeBuild(final String libraries) throws IOException
    {
        for (final String suffix : List.of(".jar", "-sources.jar", "-javadoc.jar"))
        {
            copyApi(suffix);
        }
        final String end = "\n    </dependencies>";
        write("pom.xml", filled("pom.txt").replace(end, "\n" + libraries + end.substring(1))
            .getBytes(StandardCharsets.UTF_8));
        write("muster.conf.txt", "muster.conf");
        write("gitignore.txt", ".gitignore");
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
        copySdk();
    }

    private void copySdk() throws IOException
    {
        final Path sdk = home.resolve("client/typescript/src");
        for (final Path file : filesIn(sdk))
        {
            write("lib/muster-client/" + sdk.relativize(file), Files.readAllBytes(file));
        }
    }

    private static List<Path> filesIn(final Path folder) throws IOException
    {
        try (Stream<Path> files = Files.walk(folder))
        {
            return files.filter(Files::isRegularFile).toList();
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
        write(file, filled(template).getBytes(StandardCharsets.UTF_8));
    }

    private String filled(final String template) throws IOException
    {
        try (InputStream stream = GameProject.class.getResourceAsStream(template))
        {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8)
                .replace("__package__", packageName)
                .replace("__path__", packageName.replace('.', '/'))
                .replace("__Game__", className)
                .replace("__Meta__", serviceClass())
                .replace("__services__", ClientLanguage.servicesFileBeside(List.of(name)))
                .replace("__name__", name)
                .replace("__{", "${"); // A property of the new project, which Muster's build must not replace.
        }
    }

    private void write(final String file, final byte[] content) throws IOException
    {
        DurableFiles.createDirectories(root.resolve(file).getParent());
        DurableFiles.write(root.resolve(file), content);
    }
}
