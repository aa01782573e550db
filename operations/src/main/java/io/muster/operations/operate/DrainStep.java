package io.muster.operations.operate;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.ProcessKind;

import java.util.Optional;
import java.util.function.Consumer;

/** Drains a session node or a game node before its process stops. */
public final class DrainStep
{
    private final OperationClient client;
    private final OperationProgress progress;
    private String by = OperationRequest.operator();
    private boolean savesGames;
    private Consumer<Operation> listener = (drain) -> {};

    /** @param progress receives how many players or instances are left. */
    public DrainStep(final OperationClient client, final OperationProgress progress)
    {
        this.client = client;
        this.progress = progress;
    }

    /** Sets the operator for the audit. By default it is the user of this process. */
    public DrainStep by(final String operator)
    {
        by = operator;
        return this;
    }

    /** Sets if the node would save all its games. Then it is drained only if other nodes can take them. */
    public DrainStep savingGames(final boolean isSaving)
    {
        savesGames = isSaving;
        return this;
    }

    /** Sets the receiver of the ended drain. */
    public DrainStep onEnded(final Consumer<Operation> newListener)
    {
        listener = newListener;
        return this;
    }

    /**
     * Drains a node until it is empty, at most until the deadline. A node that is down has nothing to drain, and
     * neither has the last node of a kind that only hands its work over.
     *
     * @param partOf the operation of which this is a step, or 0.
     * @return the number of players or instances that are left.
     * @throws CodedException OPERATION_RUNNING or NO_ROOM; ENDED_OTHERWISE if an operator has cancelled the drain.
     */
    public long run(final OperationTarget node, final DrainOptions options, final String reason, final long partOf)
    {
        final Optional<Operation> drain = begin(node, options, reason, partOf);
        if (drain.isEmpty())
        {
            return 0;
        }
        final Operation ended = client.awaitEnd(drain.get(), this::show);
        listener.accept(ended);
        if (ended.state().equals("cancelled"))
        {
            throw new CodedException(
                ErrorCode.ENDED_OTHERWISE, ended + " was cancelled by " + ended.text("cancelledBy"));
        }
        return ended.number("total") - ended.number("done");
    }

    /** Returns the drain. An earlier executor of the same operation may have begun it. */
    private Optional<Operation> begin(
        final OperationTarget node, final DrainOptions options, final String reason, final long partOf)
    {
        final Optional<Operation> begun = client.find("kind=drain target=" + node.id(), 1).stream()
            .filter((drain) -> drain.isActive() && partOf != 0 && drain.number("partOf") == partOf)
            .findFirst();
        final boolean stopsIfLast = savesGames ||
            ProcessKind.ofWord(client.kindOfNode(node.id())).filter(ProcessKind::onlyHandsOver).isPresent();
        try
        {
            return begun.isPresent() ? begun : Optional.of(client.begin(
                (stopsIfLast ? options.unforced() : options).request(node, reason).withBy(by).asPartOf(partOf)));
        }
        catch (final CodedException ex)
        {
            if (ex.error() != ErrorCode.DRAIN_STATE && !(stopsIfLast && ex.error() == ErrorCode.LAST_NODE))
            {
                throw ex;
            }
            return Optional.empty();
        }
    }

    private void show(final Operation drain)
    {
        progress.phase("drain " + drain.text("target") + ", " + OperationText.parts(drain) + " left it");
        if (progress.isCancelled() && !drain.row().path("cancelled").asBoolean())
        {
            client.cancel(drain.id(), drain.text("by"));
        }
    }
}
