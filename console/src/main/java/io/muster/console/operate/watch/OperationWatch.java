package io.muster.console.operate.watch;

import io.muster.operations.operate.Operation;
import io.muster.operations.operate.Operations;
import io.muster.operations.progress.ProgressLine;

import java.io.PrintWriter;
import java.util.function.Function;

/** Shows the progress of an operation until it ends. Ctrl-C ends only the watching. */
final class OperationWatch
{
    private final Operations client;
    private final ProgressLine progress;
    private final Function<Operation, String> text;

    /** @param text describes the progress of an operation in one line. */
    OperationWatch(final Operations client, final PrintWriter out, final Function<Operation, String> text)
    {
        this.client = client;
        this.text = text;
        progress = new ProgressLine(out);
    }

    /** Returns the ended operation. */
    Operation await(final Operation begun)
    {
        final Operation ended = client.awaitEnd(begun, (operation) -> progress.update(() -> text.apply(operation)));
        progress.clear();
        return ended;
    }
}
