package io.muster.build.command;

import io.muster.console.Muster;
import io.muster.console.command.CommandGroup;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Every {@code ./muster} command in a page exists, with each of its options. */
class DocumentedCommandsTest
{
    private static final Path ROOT = Path.of(System.getProperty("muster.root", ".."));
    private static final CommandLine PARSER = Muster.commandLine(true);
    private static final Pattern COMMAND = Pattern.compile("\\./muster ([^`\n|]+)");
    private static final Pattern OPTION = Pattern.compile("(?<= )--[a-z][a-z0-9-]*");

    @Test
    void shouldExistWithTheirOptions() throws IOException
    {
        final List<String> unknown = new ArrayList<>();
        int commands = 0;
        for (final Path page : pages())
        {
            for (final String line : commandsIn(Files.readString(page)))
            {
                commands++;
                unknown.addAll(unknownParts(line).stream().map((part) -> page.getFileName() + ": " + part).toList());
            }
        }
        assertTrue(commands > 50, "only " + commands + " commands in all pages");
        assertEquals("", String.join("\n", unknown));
    }

    @Test
    void shouldExistInTheExamplesOfAllCommands()
    {
        assertEquals(List.of(), unknownExamples(PARSER).toList());
    }

    @Test
    void shouldEachHaveAGroupInTheHelp()
    {
        assertEquals(List.of("completion", "help"), PARSER.getSubcommands().keySet().stream()
            .filter((name) -> CommandGroup.of(name) == CommandGroup.OTHER).sorted().toList(), "see CommandGroup");
        final String help = PARSER.getUsageMessage();
        PARSER.getSubcommands().keySet().forEach((name) -> assertTrue(help.contains("\n  " + name + " "), name));
        assertTrue(help.matches("(?s).*\nThe commands that most people need:\n  new [^\n]*\n.*" +
            "\nOther commands:\n  completion .*"), help);
    }

    private static Stream<String> unknownExamples(final CommandLine command)
    {
        final Stream<String> own = Stream.of(command.getCommandSpec().usageMessage().footer())
            .flatMap((line) -> commandsIn(line).stream()).flatMap((line) -> unknownParts(line).stream())
            .map((part) -> command.getCommandSpec().qualifiedName() + ": " + part);
        return Stream.concat(own, command.getSubcommands().values().stream()
            .flatMap(DocumentedCommandsTest::unknownExamples));
    }

    private static List<String> commandsIn(final String text)
    {
        return COMMAND.matcher(text).results()
            .map((match) -> match.group(1).replaceAll("  .*| &&.*", "").replaceFirst("^record \\S+ ", "")).toList();
    }

    private static List<Path> pages() throws IOException
    {
        try (Stream<Path> docs = Files.walk(ROOT.resolve("docs")); Stream<Path> root = Files.list(ROOT))
        {
            return Stream.concat(docs, root).filter((page) -> page.toString().endsWith(".md"))
                .filter((page) -> !page.endsWith("CHANGELOG.md")).sorted().toList();
        }
    }

    private static List<String> unknownParts(final String line)
    {
        CommandLine command = PARSER;
        for (final String word : line.split("[\\s,;.]+"))
        {
            final CommandLine below = command.getSubcommands().get(word);
            if (below == null)
            {
                break;
            }
            command = below;
        }
        final CommandLine named = command;
        if (named.getParent() == null && !line.startsWith("--help"))
        {
            return List.of("./muster " + line);
        }
        return OPTION.matcher(" " + line).results().map((match) -> match.group())
            .filter((option) -> !named.getCommandSpec().optionsMap().containsKey(option))
            .map((option) -> "./muster " + line + ": there is no " + option).toList();
    }
}
