package io.muster.replay.prompt;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.master.engine.Engine;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.find.Records;
import io.muster.replay.state.ReplayedMaster;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Executes the commands of the prompt, or those of {@code --command}. */
public final class ReplayPrompt
{
    static final String HELP = """
        step [N] [EXPRESSION]      apply entries until N match, and show them with their commands and events;
                                   --user U, --instance I, --node N are short for user=U and so on
        back [N]                   return to the position N entries before
        goto POS | first | last    go to a position
        until EXPRESSION           apply entries until one matches
        break EXPRESSION           add a breakpoint;  run: continue to a breakpoint;  clear: remove all, and watches
        show user U | instance I | node N | TABLE ID
        find TABLE [CONDITIONS] [order=FIELD] [limit=N]      as in ./muster find, such as find users
        watch user U | instance I | node N | TABLE ID       show changes of the record from now on
        why not join I U           explain why user U cannot join instance I
        state [--tree]             show all nodes, or a tree with instances and users
        diff POS                   show the records that differ at another position
        where | help | quit

        An expression is a list of field=value, for numbers also != < <= > >=, such as: type=UserRequest user=42
        Fields: \
        """ + EntryExpression.FIELDS + "\n";

    public static final List<String> COMPLETIONS = List.of(
        "step", "back", "goto", "until", "break", "run", "clear", "show", "find", "watch", "why not join", "state",
        "state --tree", "diff", "where", "help", "quit");

    private static final int DIFFERENCES_MAX = 50;
    private static final int TREE_MAX = 50;
    private static final int ROWS = 20;
    /** Singular names of tables; other tables have only one name. */
    private static final Map<String, String> TABLES = Map.of("user", "users", "instance", "instances", "node", "nodes");

    private final ReplayedMaster master;
    private final ReplayPrinter printer;
    private final LogNavigator navigator;

    public ReplayPrompt(final ReplayedMaster master, final ReplayPrinter printer)
    {
        this.master = master;
        this.printer = printer;
        navigator = new LogNavigator(master, printer);
    }

    /**
     * Executes a line.
     *
     * @return false if it was {@code quit}.
     * @throws CodedException OPTION_INVALID or QUERY_REFUSED, with nothing changed; or an error of the log.
     */
    public boolean execute(final String line)
    {
        final String[] words = line.strip().split("\\s+", 2);
        final String arguments = words.length > 1 ? words[1].strip() : "";
        return execute(words[0], arguments);
    }

    private boolean execute(final String command, final String arguments)
    {
        switch (command)
        {
            case "" ->
            {
            }
            case "step", "s" -> step(arguments);
            case "back", "b" -> navigator.back(arguments.isEmpty() ? 1 : number(arguments));
            case "goto", "g" -> navigator.seek(position(arguments));
            case "until", "u" -> navigator.until(new EntryExpression(arguments));
            case "run", "r" -> navigator.until(null);
            case "break" -> navigator.addBreakpoint(new EntryExpression(arguments));
            case "clear" -> navigator.clear();
            case "show" -> printer.printRows(lookup(arguments, "show").find(records()).map(List::of).orElse(List.of()));
            case "find" -> find(arguments);
            case "watch" -> navigator.watch(arguments, lookup(arguments, "watch"));
            case "why" -> whyNot(arguments);
            case "state" -> state(arguments);
            case "diff" -> diff(position(arguments));
            case "where", "w" -> printer.printPosition(master);
            case "help", "?" -> printer.println(HELP);
            case "quit", "q", "exit" ->
            {
                return false;
            }
            default -> throw ErrorCode.OPTION_INVALID.exception("unknown command " + command + "; help lists all");
        }
        return true;
    }

    private void step(final String arguments)
    {
        final String[] words = arguments.split("\\s+", 2);
        final boolean hasCount = words[0].matches("\\d[\\d,_]*");
        final String expression = hasCount ? words.length > 1 ? words[1] : "" : arguments;
        final String conditions = expression.replaceAll("--(user|instance|node)\\s+(\\S+)", "$1=$2");
        navigator.step(hasCount ? number(words[0]) : 1, conditions.isBlank() ? null : new EntryExpression(conditions));
    }

    private LogNavigator.RecordLookup lookup(final String arguments, final String command)
    {
        final String[] words = arguments.split("\\s+", 2);
        if (words.length < 2)
        {
            throw ErrorCode.OPTION_INVALID.exception("usage: " + command + " user U, instance I, node N, or TABLE ID");
        }
        final String table = TABLES.getOrDefault(words[0], words[0]);
        if (table.equals("users"))
        {
            return (records) -> records.user(words[1]);
        }
        final long id = number(words[1]);
        return (records) -> records.byId(table, id);
    }

    private void find(final String arguments)
    {
        String orderBy = null;
        int limit = ROWS;
        final StringBuilder where = new StringBuilder();
        final String[] words = arguments.split("\\s+");
        for (final String argument : Arrays.asList(words).subList(1, words.length))
        {
            if (argument.startsWith("order="))
            {
                orderBy = argument.substring("order=".length());
            }
            else if (argument.startsWith("limit="))
            {
                limit = (int)Math.min(Integer.MAX_VALUE, number(argument.substring("limit=".length())));
            }
            else
            {
                where.append(argument.replaceFirst("^gameType=", "type=")).append(' ');
            }
        }
        final List<ObjectNode> rows = records().find(words[0], where.toString(), orderBy, limit);
        printer.printRows(rows);
        if (rows.size() == limit)
        {
            printer.println("only the first " + limit + " are shown; limit=N shows more");
        }
    }

    private void whyNot(final String arguments)
    {
        final String[] words = arguments.split("\\s+");
        if (words.length != 4 || !words[0].equals("not") || !words[1].equals("join"))
        {
            throw ErrorCode.OPTION_INVALID.exception("usage: why not join INSTANCE USER");
        }
        printer.println(new JoinDiagnosis(master).explain(number(words[2]), words[3]));
    }

    private void state(final String arguments)
    {
        printer.printPosition(master);
        if (arguments.equals("--tree"))
        {
            new StateTree(records(), TREE_MAX).lines().forEach(printer::println);
        }
        else
        {
            printer.printRows(records().all("nodes", ""));
        }
    }

    private void diff(final long other)
    {
        final long position = master.position();
        final Engine engine = master.engine();
        master.seek(other);
        final List<String> differences = engine == master.engine() ? differences(position) :
            engine.differencesFrom(master.engine(), DIFFERENCES_MAX);
        master.seek(position);
        navigator.reset();
        differences.forEach(printer::println);
        printer.println(differences.isEmpty() ? "no record differs" : differences.size() < DIFFERENCES_MAX ?
            "here is position " + position + ", there is " + other :
            "... there may be more; here is position " + position + ", there is " + other);
    }

    /** Compares with a copy of the engine at the other position, since the engine itself moves back. */
    private List<String> differences(final long position)
    {
        final Engine other = master.newEngine();
        master.engine().writeSnapshot(other::restore);
        other.finishRestore();
        master.seek(position);
        return master.engine().differencesFrom(other, DIFFERENCES_MAX);
    }

    private Records records()
    {
        return master.records();
    }

    private long position(final String arguments)
    {
        return switch (arguments)
        {
            case "first" -> master.firstPosition();
            case "last" -> master.lastPosition();
            default -> number(arguments);
        };
    }

    private static long number(final String text)
    {
        final String digits = text.replaceAll("[,_]", "");
        return Optional.of(digits).filter((it) -> it.matches("\\d{1,18}")).map(Long::parseLong).orElseThrow(
            () -> ErrorCode.OPTION_INVALID.exception("'" + text + "' is not a number"));
    }
}
