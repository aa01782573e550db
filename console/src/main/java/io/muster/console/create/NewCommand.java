package io.muster.console.create;

import io.muster.console.command.MusterCommand;
import io.muster.node.error.ErrorCode;
import io.muster.node.platform.Platform;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** {@code muster new}: creates the project of a new game. */
@Command(
    name = "new",
    header = "Create the project of a new game.",
    description = {
        "A Maven project with a small typed game, a test and a web page. It contains the game API with sources and" +
            " Javadoc, and bundles the libraries that you add."
    },
    footer = {
        "  ./muster new my-game",
        "  ./muster new my-game --template dungeon",
        "  ./muster new my-game --client godot",
        "  ./muster dev my-game"
    })
public final class NewCommand implements MusterCommand
{
    private static final String NAME = "[a-z][a-z0-9]*(-[a-z0-9]+)*";
    private static final int NAME_MAX = 16;
    private static final String DUNGEON = "dungeon";
    private static final String KOTLIN = "kotlin";
    private static final String GODOT_SERVER = "godot-server";
    private static final List<String> TEMPLATES = List.of("coins", DUNGEON, KOTLIN, GODOT_SERVER);

    @Spec
    private CommandSpec spec;

    @Parameters(
        paramLabel = "DIRECTORY",
        description = "directory to create; its last part is the game's name: 1 to 16 of a-z, 0-9 and -")
    private Path folder;

    @Option(names = "--bytes", description = "a game that encodes its own inputs and outputs, without a page")
    private boolean isBytes;

    @Option(names = "--template", paramLabel = "NAME",
        description = "coins, the default: a small game to begin with; dungeon: a whole co-op game with a town; " +
        "kotlin: the small game in Kotlin, for Gradle; godot-server: a duel whose rules run in Godot")
    private String template;

    @Option(names = "--client", paramLabel = "ENGINE",
        description = "godot: also a project for Godot 4 that plays the small game")
    private String client;

    @Override
    public Integer call()
    {
        if (template != null && !TEMPLATES.contains(template))
        {
            throw new ParameterException(
                spec.commandLine(), "the templates are " + String.join(", ", TEMPLATES) + ", not " + template);
        }
        if (template != null && isBytes)
        {
            throw new ParameterException(spec.commandLine(), "give --template or --bytes, not both");
        }
        if (client != null && !client.equals("godot"))
        {
            throw new ParameterException(spec.commandLine(), "the only client is godot, not " + client);
        }
        if (client != null && (isBytes || DUNGEON.equals(template) || GODOT_SERVER.equals(template)))
        {
            throw new ParameterException(spec.commandLine(), "--client needs the template coins or kotlin; " +
                "docs/clients/godot.md says how to add Godot to another game");
        }
        final Path root = folder.toAbsolutePath().normalize();
        final String name = String.valueOf(root.getFileName());
        if (!name.matches(NAME) || name.length() > NAME_MAX)
        {
            throw new ParameterException(
                spec.commandLine(), "the name of a game is 1 to 16 of a-z, 0-9 and -, a letter first, not " + name);
        }
        if (isTaken(root))
        {
            throw ErrorCode.PROJECT_EXISTS.exception(folder + " exists and is not empty");
        }
        try
        {
            if (DUNGEON.equals(template))
            {
                new GameProject(root, name).writeDungeon();
            }
            else if (GODOT_SERVER.equals(template))
            {
                new GameProject(root, name).writeGodotServer();
            }
            else if (KOTLIN.equals(template))
            {
                new GameProject(root, name).writeKotlin();
            }
            else
            {
                new GameProject(root, name).write(!isBytes);
            }
            if (client != null)
            {
                new GameProject(root, name).writeGodot();
            }
        }
        catch (final IOException ex)
        {
            throw ErrorCode.FILE_UNWRITABLE.exception("cannot write in " + folder + ": " + ex, ex);
        }
        spec.commandLine().getOut()
            .println(folder + " is created, with a README.md. Next: " + Platform.LAUNCHER + " dev " + folder);
        return 0;
    }

    private static boolean isTaken(final Path root)
    {
        if (!Files.isDirectory(root))
        {
            return Files.exists(root);
        }
        try (Stream<Path> files = Files.list(root))
        {
            return files.findAny().isPresent();
        }
        catch (final IOException ex)
        {
            throw ErrorCode.FILE_UNWRITABLE.exception("cannot read " + root + ": " + ex, ex);
        }
    }
}
