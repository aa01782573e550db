package io.muster.node.status;

import io.muster.node.watch.ThreadWatch;
import io.muster.node.status.NodeProbes.Load;
import org.agrona.concurrent.status.AtomicCounter;
import org.junit.jupiter.api.Test;

import java.util.concurrent.atomic.AtomicReference;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

class NodeProbesTest
{
    private final Counters counters = new Counters();
    private final AtomicCounter position = counters.counter("link_position", "position");
    private final AtomicCounter registered = counters.counter("link_registered", "registered");
    private final AtomicCounter users = counters.counter("users", "users");
    private final AtomicCounter draining = counters.counter("draining", "draining");
    private final AtomicReference<String> problem = new AtomicReference<>();
    private final NodeProbes probes =
        new NodeProbes(new ThreadWatch(), counters, new Load("users", 3), problem::get);

    /** Test 15 of the operators' acceptance tests: no leader for a minute. */
    @Test
    void shouldStayReadyAndLiveWhileNoMasterLeads()
    {
        assertEquals("not registered at the master yet", probes.readinessProblem());
        position.set(4_096);
        registered.set(1);
        assertNull(probes.readinessProblem());

        registered.set(0);

        assertNull(probes.readinessProblem());
        assertNull(probes.threadProblem());
        assertNull(probes.startProblem());
    }

    @Test
    void shouldNotBeReadyWhileFullOrImpaired()
    {
        position.set(4_096);
        users.set(3);
        assertEquals("full, with 3 users", probes.readinessProblem());

        users.set(2);
        problem.set("the game of instance 7 does not return");
        assertEquals("the game of instance 7 does not return", probes.readinessProblem());

        draining.set(1);
        assertEquals("draining, so that the node can stop", probes.readinessProblem());
    }

    @Test
    void shouldStopSafelyOnlyWithoutUsers()
    {
        assertNull(probes.stopProblem());
        users.set(2);
        assertEquals("2 users are left", probes.stopProblem());
    }
}
