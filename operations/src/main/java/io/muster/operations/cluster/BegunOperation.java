package io.muster.operations.cluster;

import io.muster.operations.operate.Operation;
import io.muster.operations.progress.ProgressLine;

import java.util.function.Consumer;
import java.util.function.Function;

/** An operation that the log has. @param rest carries it out or waits for it, and returns the ended operation. */
public record BegunOperation(Operation operation, Function<Consumer<String>, Operation> rest)
{
    /** Passes each warning of the operation's plan to a receiver, as a line of text. */
    public BegunOperation warn(final Consumer<String> receiver)
    {
        operation.row().path("warnings").forEach((it) -> receiver.accept("warning: " + it.asText()));
        return this;
    }

    /** Returns the operation when it has ended. @param listener may receive the progress as lines of text. */
    public Operation finish(final Consumer<String> listener)
    {
        return rest.apply(listener);
    }

    /** Shows the progress until the operation is done. @throws CodedException if it ends otherwise. */
    public Operation finish(final ProgressLine line)
    {
        try
        {
            return finish((text) -> line.update(() -> text)).requireDone();
        }
        finally
        {
            line.clear();
        }
    }
}
