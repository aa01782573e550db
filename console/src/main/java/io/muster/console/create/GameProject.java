package io.muster.console.create;

import io.muster.server.project.ClientLanguage;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files of a new game project, from templates. The build has inserted the versions of Muster's libraries. */
final class GameProject
{
    private final Path root;
    private final String name;
    private final String packageName;
    private final String className;
    private final MusterFiles muster = new MusterFiles(MusterFiles.homeOfThisProcess());

    GameProject(final Path root, final String name) throws IOException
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
        write(kind + "Game.txt", "src/main/java/" + path + "/" + className + ".java");
        write(kind + "GameTest.txt", "src/test/java/" + path + "/" + className + "Test.java");
        if (isTyped)
        {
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

    /** Writes the typed game in Kotlin, with a Gradle build. */
    void writeKotlin() throws IOException
    {
        writeCommon();
        final String path = "kotlin/" + packageName.replace('.', '/') + "/";
        write("kotlin/settings.gradle.kts.txt", "settings.gradle.kts");
        write("kotlin/build.gradle.kts.txt", "build.gradle.kts");
        write("kotlin/package-info.txt", "src/main/java/" + packageName.replace('.', '/') + "/package-info.java");
        write("kotlin/Game.txt", "src/main/" + path + className + ".kt");
        write("kotlin/Meta.txt", "src/main/" + path + serviceClass() + ".kt");
        write("kotlin/GameTest.txt", "src/test/" + path + className + "Test.kt");
        write("README.md", filled("typed/README.txt").replace("/java/", "/kotlin/").replace(".java`", ".kt`")
            .replace("./mvnw package", "gradle test").replace("pom.xml", "build.gradle.kts")
            .getBytes(StandardCharsets.UTF_8));
        write(".gitignore",
            (filled("gitignore.txt") + "/.gradle/\n/.kotlin/\n/build/\n").getBytes(StandardCharsets.UTF_8));
        writePage();
    }

    /** Copies the dungeon game, whose template has real sources so that linters can check them. */
    void writeDungeon() throws IOException
    {
        writeBuild(filled("dungeon-libraries.txt"));
        copyTemplate("dungeon");
        copySdk();
    }

    /** Copies the duel, whose rules run in a headless Godot. */
    void writeGodotServer() throws IOException
    {
        writeBuild("");
        copyTemplate("godot-server");
        write("godot/.gitignore", "/.godot/\n".getBytes(StandardCharsets.UTF_8));
        muster.writeGodotAddOn(root);
    }

    private void copyTemplate(final String folder) throws IOException
    {
        final Path template = muster.home.resolve("templates").resolve(folder);
        for (final Path file : filesIn(template))
        {
            final byte[] content = Files.readAllBytes(file);
            write(renamed(template.relativize(file).toString().replace(File.separatorChar, '/')),
                file.toString().endsWith(".png") ? content :
                renamed(new String(content, StandardCharsets.UTF_8)).getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Adds a client for Godot to the project of the small game. */
    void writeGodot() throws IOException
    {
        for (final Path file : filesIn(muster.home.resolve("templates/godot")))
        {
            write("godot/" + file.getFileName(), Files.readString(file)
                .replace("services.gd", ClientLanguage.servicesFileBeside(List.of(name)) + ".gd")
                .replace("MetaService", serviceClass() + "Service").replace("my-game", name)
                .getBytes(StandardCharsets.UTF_8));
        }
        write("godot/.gitignore", "/.godot/\n".getBytes(StandardCharsets.UTF_8));
        muster.writeGodotAddOn(root);
    }

    private String renamed(final String text)
    {
        return text.replace("my-game", name).replace("muster-client.tgz", muster.sdkName())
            .replaceAll("games\\.(dungeon|duel)", packageName)
            .replaceAll("java/games/(dungeon|duel)", "java/" + packageName.replace('.', '/'));
    }

    /** @param libraries further dependencies, as lines of the pom. */
    private void writeBuild(final String libraries) throws IOException
    {
        writeCommon();
        muster.writeWrapper(root);
        final String end = "\n    </dependencies>";
        write("pom.xml", filled("pom.txt").replace(end, "\n" + libraries + end.substring(1))
            .getBytes(StandardCharsets.UTF_8));
    }

    private void writeCommon() throws IOException
    {
        muster.writeApi(root);
        write("muster.conf.txt", "muster.conf");
        write("gitignore.txt", ".gitignore");
        write("gitattributes.txt", ".gitattributes");
    }

    private String serviceClass()
    {
        return className.startsWith("Meta") ? "Menu" : "Meta";
    }

    private void writePage() throws IOException
    {
        write("typed/rewards.json.txt", "config/rewards.json");
        write("typed/prices.json.txt", "config/prices.json");
        for (final String file :
            List.of("package.json", "tsconfig.json", "public/index.html", "src/main.ts", "src/field.ts", "src/menu.ts"))
        {
            write("typed/" + Path.of(file).getFileName() + ".txt", "web/" + file);
        }
        copySdk();
    }

    private void copySdk() throws IOException
    {
        muster.writeSdk(root);
        write("build.mjs.txt", "web/build.mjs");
    }

    static List<Path> filesIn(final Path folder) throws IOException
    {
        try (Stream<Path> files = Files.walk(folder))
        {
            return files.filter(Files::isRegularFile).toList();
        }
    }

    private void write(final String template, final String file) throws IOException
    {
        write(file, filled(template).getBytes(StandardCharsets.UTF_8));
    }

    private String filled(final String template) throws IOException
    {
        return template(template)
            .replace("__package__", packageName)
            .replace("__path__", packageName.replace('.', '/'))
            .replace("__Game__", className)
            .replace("__Meta__", serviceClass())
            .replace("__services__", ClientLanguage.servicesFileBeside(List.of(name)))
            .replace("__name__", name)
            .replace("__muster__", muster.version)
            .replace("__{", "${"); // A property of the new project, which Muster's build must not replace.
    }

    static String template(final String template) throws IOException
    {
        try (InputStream stream = GameProject.class.getResourceAsStream(template))
        {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private void write(final String file, final byte[] content) throws IOException
    {
        MusterFiles.write(root.resolve(file), content);
    }
}
