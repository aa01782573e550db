package io.muster.session.loan;

import io.muster.node.status.Counters;
import org.agrona.concurrent.status.AtomicCounter;

/** The counters of loans. All threads increment them. */
final class LoanCounters
{
    final AtomicCounter lent;
    final AtomicCounter loans;
    final AtomicCounter inputs;
    final AtomicCounter deliveries;

    LoanCounters(final Counters counters)
    {
        lent = counters.counter("sockets_lent", "sockets that the workers of this process read and write");
        loans = counters.counter("socket_loans_total", "times that a socket was offered to a worker");
        inputs = counters.counter("lent_inputs_total", "inputs that workers have read from lent sockets");
        deliveries = counters.counter("lent_outputs_total", "outputs and states written to lent sockets");
    }
}
