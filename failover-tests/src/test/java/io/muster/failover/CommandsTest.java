package io.muster.failover;

import io.muster.console.Muster;
import io.muster.console.command.ListedCommand;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Properties of all commands, whichever module provides them. */
class CommandsTest
{
    private static final int SCREEN_LINES = 50;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int run(final String... words)
    {
        out.getBuffer().setLength(0);
        err.getBuffer().setLength(0);
        return Muster.run(new PrintWriter(out), new PrintWriter(err), words);
    }

    @Test
    void shouldFitTheHelpOfEveryCommandOnOneScreen() throws ClassNotFoundException
    {
        final List<String> names = new ArrayList<>();
        collect(Muster.commandLine(true), names);

        assertTrue(names.containsAll(providedCommands()), names::toString);
        for (final String name : names)
        {
            assertEquals(0, run((name + " --help").split(" ")), name);
            assertTrue(out.toString().contains("Usage: muster " + name), out::toString);
            assertTrue(out.toString().contains("--help"), out::toString);
            assertTrue(out.toString().lines().count() <= SCREEN_LINES, out::toString);
        }
    }

    /** Returns the commands that the modules list. */
    private static List<String> providedCommands() throws ClassNotFoundException
    {
        final List<String> names = new ArrayList<>();
        for (final ListedCommand listed : ListedCommand.all())
        {
            final String name = Class.forName(listed.className()).getAnnotation(Command.class).name();
            names.add(name.equals(listed.firstWord()) ? name : listed.firstWord() + " " + name);
        }
        assertFalse(names.isEmpty());
        return names;
    }

    private static void collect(final CommandLine command, final List<String> names)
    {
        command.getSubcommands().forEach((name, below) ->
        {
            if (!"help".equals(name))
            {
                names.add(below.getCommandSpec().qualifiedName().substring("muster ".length()));
                collect(below, names);
            }
        });
    }

    @ParameterizedTest
    @CsvSource({
        "bench master --seconds 0,         '--seconds is from 1 to 3600, not 0'",
        "bench replay --commands 1_000,    '--commands is from 100000 to 1000000000, not 1000'",
        "bench elections --set node.id=1,  '--set is a master''s setting and its value'",
        "drill,                            'no fault is selected: use --fault NAME or --all; --list prints all faults'",
        "drill --fault flood,              'unknown fault flood; the faults are: leader-kill, '",
        "drill --all --minutes soon,       'Invalid value for option ''--minutes'': ''soon'' is not a number'",
        "drill --all --minutes -1,         '--minutes is from 0 to 1440, not -1'",
        "drill --all --players 2,          '--players is from 4 to 2000, not 2'",
        "drill --all --hard,               'Unknown option: ''--hard'''",
        "simulate --only 1,                '--only needs --seed, and no --minutes'",
        "simulate --minutes 0,             '--minutes is from 0.01 to 10000, not 0'"
    })
    void shouldReportAnInvalidOptionWithItsCode(final String line, final String sentence)
    {
        assertEquals(2, run(line.split(" ")));

        assertTrue(err.toString().startsWith("muster: M0201 " + sentence), err::toString);
    }

    @ParameterizedTest
    @CsvSource({"bench, which benchmark?", "log, a subcommand is missing"})
    void shouldNameAllSubcommandsWhenNoneIsGiven(final String command, final String sentence)
    {
        final Set<String> subcommands =
            Muster.commandLine(true).getSubcommands().get(command).getSubcommands().keySet();

        assertEquals(2, run(command));

        assertTrue(err.toString().startsWith("muster: M0201 " + sentence), err::toString);
        assertFalse(subcommands.isEmpty());
        assertTrue(List.of(err.toString().split("[\\s,;]+")).containsAll(subcommands), err::toString);
    }

    @Test
    void shouldListTheFaultsOfADrill()
    {
        assertEquals(0, run("drill", "--list"));

        final List<String> lines = out.toString().lines().toList();
        final int needs = lines.get(0).indexOf("needs");
        assertTrue(lines.get(1).startsWith("leader-kill "), out::toString);
        assertTrue(lines.stream().allMatch((line) -> line.substring(needs - 2, needs).isBlank()), out::toString);
        assertTrue(lines.stream().anyMatch((line) -> line.startsWith("weather ") &&
            line.substring(needs).startsWith("root, nftables, python3 ")), out::toString);
    }
}
