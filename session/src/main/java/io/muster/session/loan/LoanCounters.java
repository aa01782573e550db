package io.muster.session.loan;

import io.muster.node.status.Counters;
import org.agrona.concurrent.status.AtomicCounter;

/** The counters of loans. All threads increment them. */
final class LoanCounters
{
    final AtomicCounter lent;
    final AtomicCounter loans;
    private final AtomicCounter inputs;
    private final AtomicCounter deliveries;
    /** Null without a session agent. */
    private volatile NodeTotals totals;

    /** The counters of the session node for all play, whichever way it takes. */
    record NodeTotals(AtomicCounter inputs, AtomicCounter outputs, AtomicCounter states)
    {
    }

    LoanCounters(final Counters counters)
    {
        lent = counters.counter("sockets_lent", "sockets that the workers of this process read and write");
        loans = counters.counter("socket_loans_total", "times that a socket was offered to a worker");
        inputs = counters.counter("lent_inputs_total", "inputs that workers have read from lent sockets");
        deliveries = counters.counter("lent_outputs_total", "outputs and states written to lent sockets");
    }

    void countAlsoIn(final NodeTotals newTotals)
    {
        totals = newTotals;
    }

    void add(final int inputCount, final int outputCount, final int stateCount)
    {
        inputs.getAndAdd(inputCount);
        deliveries.getAndAdd(outputCount + stateCount);
        final NodeTotals node = totals;
        if (node != null)
        {
            node.inputs.getAndAdd(inputCount);
            node.outputs.getAndAdd(outputCount);
            node.states.getAndAdd(stateCount);
        }
    }
}
