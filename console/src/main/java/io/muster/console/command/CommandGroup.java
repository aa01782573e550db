package io.muster.console.command;

import io.muster.node.error.ErrorCode;
import io.muster.node.platform.Platform;
import picocli.CommandLine.Help;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A section of {@code ./muster --help}: the commands that one kind of user needs, in the order of their use. */
public enum CommandGroup
{
    FIRST("The commands that most people need",
        "new dev serve deploy versions rollback status crashes account bots backup restore"),
    AUTHORS("Make a game", "generate config replay log update"),
    TRIALS("Try Muster on this machine", "demo up down realm cache-classes"),
    PROCESSES("Run a process of a cluster", "node join admin host leave"),
    WATCHING("Watch a cluster", "top find nodes instances engines events operations operation audit"),
    CHANGES("Change a cluster",
        "settings start stop restart drain move promote demote replace roll upgrade token"),
    STORAGE("Keep the data", "snapshot store"),
    LIVE_GAMES("Manage live games", "queue match area leaderboard asset services call work close-instance"),
    SUPPORT("Support and moderate players", "users kick guild chat reports notify"),
    DEVELOPERS("Test Muster itself", "bench drill simulate record"),
    /** Also has each command that no group names, such as that of a further module. */
    OTHER("Other commands", "completion help");

    /** These send signals, or keep the data of a production server. */
    private static final List<String> NOT_FOR_WINDOWS =
        List.of("demo up down cache-classes serve node join admin host leave backup restore bench drill record"
            .split(" "));

    private final String heading;
    private final List<String> commands;

    CommandGroup(final String heading, final String commands)
    {
        this.heading = heading;
        this.commands = List.of(commands.split(" "));
    }

    public static CommandGroup of(final String command)
    {
        return Stream.of(values()).filter((group) -> group.commands.contains(command)).findFirst().orElse(OTHER);
    }

    /** @throws io.muster.node.error.CodedException LINUX_NEEDED. */
    public static void requireSystem(final String command)
    {
        if (Platform.IS_WINDOWS && NOT_FOR_WINDOWS.contains(command))
        {
            throw ErrorCode.LINUX_NEEDED.exception("muster " + command + " needs Linux");
        }
    }

    /** Returns the commands of the main command by groups. The archive lacks some, so a group may be missing. */
    static String list(final Help main)
    {
        final Map<String, Help> rows = new LinkedHashMap<>();
        main.subcommands().entrySet().stream()
            .sorted(Map.Entry.comparingByKey(Comparator.comparing(CommandGroup::of)
                .thenComparingInt((command) -> of(command).commands.indexOf(command))))
            .forEach((row) -> rows.put(row.getKey(), row.getValue()));

        // All groups are one table, so that their columns align. A wrapped line has a deeper indent than a name.
        final StringBuilder text = new StringBuilder();
        CommandGroup last = null;
        for (final String line : main.commandList(rows).lines().toList())
        {
            final CommandGroup group = line.startsWith("   ") ? last : of(line.strip().split(" ")[0]);
            if (group != last)
            {
                text.append(System.lineSeparator()).append(group.heading).append(':').append(System.lineSeparator());
                last = group;
            }
            text.append(line).append(System.lineSeparator());
        }
        return text.toString();
    }
}
