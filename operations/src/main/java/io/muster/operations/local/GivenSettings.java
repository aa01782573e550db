package io.muster.operations.local;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.settings.SpellingSuggestion;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The settings of {@code up --set}. Each goes to the kinds of node that have it.
 * <p>
 * Only the program of a node knows its settings and their rules, and some rules depend on the memory of its JVM. So the
 * program of each kind runs with {@code --print-settings}, which opens no port: first to list the names, then to check
 * the values together with the rest of the node's settings.
 */
final class GivenSettings
{
    private static final Pattern DECLARED = Pattern.compile("^(\\S+) = ", Pattern.MULTILINE);

    /** These settings exist only for the names in {@code accounts.issuers}, so the second run checks their names. */
    private static final String OF_ISSUER = "accounts.issuer.";

    private final ClusterPlan plan;
    private final Map<String, String> values;

    GivenSettings(final ClusterPlan plan, final Map<String, String> values)
    {
        this.plan = plan;
        this.values = values;
    }

    /**
     * Checks the settings, and adds them to the plan.
     *
     * @throws CodedException OPTION_INVALID for a setting that the plan determines, SETTING_UNKNOWN, or the error with
     *                        which a node would refuse to start.
     */
    void addToPlan()
    {
        if (values.isEmpty())
        {
            return;
        }
        final NodeConfigWriter writer = new NodeConfigWriter(plan);
        final Predicate<String> isFixed = (name) -> writer.isFixed(name) || name.startsWith(FrontProcess.WORD + ".");
        values.keySet().stream().filter(isFixed).findFirst().ifPresent((name) ->
        {
            throw ErrorCode.OPTION_INVALID.exception("--set cannot change " + name + ": up chooses the ids, " +
                "addresses and files of the nodes; see --first-port, --data and --logs");
        });

        final Map<ProcessKind, List<String>> names = declaredNames();
        names.values().stream().filter((ofKind) -> ofKind.contains("accounts.issuers")).forEach(
            (ofKind) -> values.keySet().stream().filter((name) -> name.startsWith(OF_ISSUER)).forEach(ofKind::add));
        final TreeSet<String> known = new TreeSet<>();
        names.values().forEach(known::addAll);
        values.keySet().stream().filter((name) -> !known.contains(name)).findFirst().ifPresent((name) ->
        {
            final String nearest = SpellingSuggestion.find(name, known);
            throw ErrorCode.SETTING_UNKNOWN.exception(
                "no kind of node has a setting " + name + (nearest == null ? "" : "; did you mean " + nearest + "?"));
        });
        names.values().forEach((ofKind) -> ofKind.retainAll(values.keySet()));
        names.values().removeIf(List::isEmpty);

        writer.write();
        printSettings(List.copyOf(names.keySet()), (kind) -> arguments(kind, names.get(kind))).values().stream()
            .flatMap(String::lines).filter((line) -> line.startsWith("muster: ")).distinct()
            .forEach(System.err::println);
        names.forEach((kind, ofKind) ->
            ofKind.forEach((name) -> plan.with(kind, name, NodeConfigWriter.quoted(values.get(name)))));
    }

    private Map<ProcessKind, List<String>> declaredNames()
    {
        final Map<ProcessKind, List<String>> names = new EnumMap<>(ProcessKind.class);
        printSettings(plan.nodes().stream().map(NodeSpec::kind).distinct().toList(), (kind) -> List.of())
            .forEach((kind, text) -> names.put(
                kind, new ArrayList<>(DECLARED.matcher(text).results().map((line) -> line.group(1)).toList())));
        return names;
    }

    private List<String> arguments(final ProcessKind kind, final List<String> names)
    {
        final List<String> arguments =
            new ArrayList<>(List.of("--config", plan.nodes(kind).get(0).config().toString()));
        names.forEach((name) -> arguments.addAll(List.of("--set", name + "=" + values.get(name))));
        return arguments;
    }

    /** Runs the programs side by side, and returns the output of each. */
    private Map<ProcessKind, String> printSettings(
        final List<ProcessKind> kinds, final Function<ProcessKind, List<String>> arguments)
    {
        final Map<ProcessKind, Process> processes = new EnumMap<>(ProcessKind.class);
        try
        {
            for (final ProcessKind kind : kinds)
            {
                final NodeSpec node = plan.nodes(kind).get(0);
                final List<String> command = JvmCommandLine.node(node.program(), node.jvmFlags());
                command.addAll(arguments.apply(kind));
                command.add("--print-settings");
                processes.put(kind, new ProcessBuilder(command).redirectErrorStream(true).start());
            }
            final Map<ProcessKind, String> outputs = new EnumMap<>(ProcessKind.class);
            for (final ProcessKind kind : kinds)
            {
                outputs.put(kind, output(kind, processes.get(kind)));
            }
            return outputs;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        finally
        {
            processes.values().forEach(Process::destroyForcibly);
        }
    }

    private static String output(final ProcessKind kind, final Process process) throws IOException
    {
        final String output;
        try (InputStream stream = process.getInputStream())
        {
            output = new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        }
        if (process.onExit().join().exitValue() == 0)
        {
            return output;
        }
        for (final ErrorCode error : ErrorCode.values())
        {
            final Matcher report = Pattern.compile("muster: " + error.code() + " (.*)").matcher(output);
            if (report.find())
            {
                throw error.exception(kind.word() + " nodes would not start: " + report.group(1));
            }
        }
        throw ErrorCode.NODE_FAILED.exception("the settings of " + kind.word() + " nodes cannot be read: " + output);
    }
}
