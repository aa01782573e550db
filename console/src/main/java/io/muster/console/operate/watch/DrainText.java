package io.muster.console.operate.watch;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.operations.local.FrontProcess;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.operate.Operation;
import io.muster.operations.operate.OperationText;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Sentences about drains. */
final class DrainText
{
    /** Maximum number of instances in a sentence. */
    static final int NAMED_MAX = 20;

    private static final double MS_PER_S = 1_000;

    private DrainText()
    {
    }

    /** Returns for example {@code op-12  session-1  412 of 1204 players moved}. */
    static String progress(final Operation drain, final DrainedNode node)
    {
        return "op-" + drain.id() + "  " + node + "  " + OperationText.parts(drain) + " " + node.parts() +
            (node.isSession() ? ", " + drain.number("away") + " reconnecting" : "");
    }

    /** Returns the result, and the next command. */
    static String result(final Operation drain, final DrainedNode node)
    {
        return switch (drain.state())
        {
            case "running" -> progress(drain, node) + ". Watch it: muster operation op-" + drain.id() + " --watch";
            case "done" -> done(drain, node) + System.lineSeparator() + (drain.row().path("cancelled").asBoolean() ?
                node + " takes players and instances again." :
                node + " can be stopped. It takes nobody until it restarts, or: muster drain " + node + " --cancel" +
                (FrontProcess.runs(node.kind()) ? System.lineSeparator() +
                    "If it is part of a front node, drain the other part before you stop their process." : ""));
            case "cancelled" -> "Cancelled after " + OperationText.parts(drain) + ". " + node +
                " takes players and instances again; those that were moved stay where they are.";
            default -> "Ended with " + (drain.number("total") - drain.number("done")) + " left: " +
                OperationText.result(drain);
        };
    }

    /** Returns a sentence that names the instances for which a drain waits. */
    static String left(final List<ObjectNode> instances)
    {
        return instances.isEmpty() ? "No instance is left." : instances.stream().limit(NAMED_MAX)
            .map((row) -> row.path("id") + " (" + row.path("type").asText() + ")")
            .collect(Collectors.joining(
                ", ", "Instances that are left: ", instances.size() > NAMED_MAX ? " and more." : "."));
    }

    private static String done(final Operation drain, final DrainedNode node)
    {
        final double seconds = (drain.number("endedMs") - drain.number("beganMs")) / MS_PER_S;
        if (node.kind() == ProcessKind.WORLD)
        {
            // The master moves all slots in the step that begins the drain, and does not count them.
            return String.format(Locale.ROOT, "Drained in %.1f s: the node serves no slots.", seconds);
        }
        return node.isSession() ? String.format(Locale.ROOT,
            "Drained in %.1f s: %d players moved, %d left by themselves, %d lost." +
            " The longest was without a connection for %.2f s.", seconds, drain.number("moved"),
            Math.max(0, drain.number("total") - drain.number("moved") - drain.number("lost")),
            drain.number("lost"), drain.number("awayMaxMs") / MS_PER_S) :
            String.format(Locale.ROOT, "Drained in %.1f s: %d %s.", seconds, drain.number("total"), node.parts());
    }
}
