package io.muster.failover.simulation.node;

import io.muster.failover.simulation.runtime.LoanEvent;
import io.muster.failover.simulation.runtime.SimulatedFault;
import io.muster.failover.simulation.runtime.SimulationCounters;
import io.muster.node.play.LocalPeers;
import io.muster.node.status.Counters;
import io.muster.session.loan.LoanTerms;
import io.muster.session.loan.SocketLoans;
import io.muster.session.ring.InboundRing;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Lends the connections of a simulated gateway, and takes them back, also at random moments.
 * <p>
 * The two nodes of a simulated front node crash separately, and a worker keeps its lender. So this object outlasts the
 * restarts of its session node.
 */
final class SimulatedLoans
{
    private static final long MS = 1_000_000L;
    private static final long SWEEP_NS_MAX = 100 * MS;
    private static final long WAKE_UP_NS_MAX = 5 * MS;
    private static final int TAKE_BACK_PER_MILLE = 20;

    final SocketLoans<SimulatedLoan> offers;

    private final Map<SimulatedConnection, LoanTerms> asked = new LinkedHashMap<>();
    private final SimulatedSessionNode node;
    private int gameNodeId;

    SimulatedLoans(final SimulatedSessionNode node)
    {
        this.node = node;
        offers = new SocketLoans<>(
            0, TimeUnit.MILLISECONDS.toNanos(35), () -> new SimulatedSocketAccess(this, node), new Counters());
    }

    /** Lets the workers of a game node borrow. */
    void lendTo(final int newGameNodeId, final LocalPeers local)
    {
        gameNodeId = newGameNodeId;
        local.lendBy(offers::newLenderOrNull);
    }

    /** Notes a request of the agent. */
    void ask(final SimulatedConnection connection, final LoanTerms terms)
    {
        asked.putIfAbsent(connection, terms);
    }

    /** Offers the connections whose last frame is a delivery. */
    void offerAsked()
    {
        asked.forEach(this::offer);
        asked.clear();
    }

    private void offer(final SimulatedConnection connection, final LoanTerms terms)
    {
        if (connection.lent == null && connection.mark != 0 && connection.isAtRest())
        {
            final SimulatedLoan lent = new SimulatedLoan(connection,
                new SeatRoute(node.nodeId(), gameNodeId, terms.instanceId(), terms.userId()), terms.seatEventSeq());
            lent.loan = offers.offer(lent, terms, connection.inputSeq, connection.mark, node.schedule().nowNs());
            connection.lent = lent;
            node.context().counters().count(LoanEvent.OFFERED);
            sweep(lent);
        }
    }

    private void sweep(final SimulatedLoan lent)
    {
        if (lent.loan.isOver(node.schedule().nowNs()))
        {
            takeBack(lent);
        }
        sometimesTakeBack(lent);
        if (lent.isCurrent())
        {
            node.schedule().schedule(node.random().between(1, SWEEP_NS_MAX), () -> sweep(lent));
        }
    }

    /** Injects a fault. A real event loop may take a connection back whenever the worker has not locked it. */
    void sometimesTakeBack(final SimulatedLoan lent)
    {
        if (lent.isCurrent() && node.random().perMille(TAKE_BACK_PER_MILLE))
        {
            node.context().counters().count(SimulatedFault.TAKE_BACK);
            takeBack(lent);
        }
    }

    /** Takes a connection back after the time that an event loop needs to wake up. */
    void onGivenBack(final SimulatedLoan lent)
    {
        lent.isGivenBack = true;
        node.schedule().schedule(node.random().between(1, WAKE_UP_NS_MAX), () -> takeBack(lent));
    }

    /** Ends a loan, and passes on the waiting frames. Does nothing for null, or if the connection is back already. */
    void takeBack(final SimulatedLoan lent)
    {
        if (lent != null && lent.isCurrent())
        {
            lent.connection.lent = null;
            lent.loan.takeBack();
            lent.unwritten.forEach(lent.connection::onFrame);
            lent.unread.forEach((frame) -> lent.connection.forward(frame, frame.capacity() - InboundRing.FRAME_OFFSET));
            count(lent);
        }
    }

    private void count(final SimulatedLoan lent)
    {
        final SimulationCounters counters = node.context().counters();
        if (lent.isUsed)
        {
            counters.count(LoanEvent.USED);
            counters.count(lent.isGivenBack ? LoanEvent.GIVEN_BACK : LoanEvent.TAKEN_BACK);
            if (node.context().observer().hasStandby(gameNodeId, lent.route.instanceId()))
            {
                counters.count(LoanEvent.WITH_STANDBY);
            }
        }
    }
}
