package io.muster.session.loan;

import io.muster.node.status.Counters;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SocketLoansTest
{
    @Test
    void shouldStopLendingIfAWorkerGetsNoMemoryForItsBuffers()
    {
        final SocketLoans<Void> loans = new SocketLoans<>(750, 0, () ->
        {
            throw new OutOfMemoryError("direct buffer memory");
        }, new Counters());
        loans.onInputRate(1_000);
        assertTrue(loans.isLending());

        assertNull(loans.newLenderOrNull());
        loans.onInputRate(1_000);

        assertFalse(loans.isLending());
    }
}
