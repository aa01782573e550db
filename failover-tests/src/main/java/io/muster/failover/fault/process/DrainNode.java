package io.muster.failover.fault.process;

import io.muster.failover.fault.Fault;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.operate.DrainOptions;
import io.muster.operations.operate.Operation;
import io.muster.operations.operate.OperationClient;
import io.muster.operations.operate.OperationTarget;

import java.time.Duration;
import java.util.List;

/** Drains a session node or a game node while players play, another one each time, and opens it again. */
public final class DrainNode implements Fault
{
    private static final DrainOptions OPTIONS =
        new DrainOptions(Duration.ofSeconds(10), "stop", Duration.ofSeconds(2), false, false, false, false);

    private final ProcessKind kind;
    private int injections;

    /** @param kind of node, not a master. */
    public DrainNode(final ProcessKind kind)
    {
        this.kind = kind;
    }

    @Override
    public String name()
    {
        return "drain-" + kind.word();
    }

    @Override
    public String description()
    {
        return "an operator drains a " + kind.word() + " node";
    }

    @Override
    public boolean mayStopNodes()
    {
        return false;
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final List<LocalNode> nodes = cluster.processes().nodes(kind);
        final LocalNode node = nodes.get(injections++ % nodes.size());
        final OperationClient client = new OperationClient(cluster.processes());
        cluster.notifyPlayers();
        final Operation begun = client.begin(OPTIONS.request(OperationTarget.of(node), "drill"));
        final Operation drain = client.awaitEnd(begun, (running) -> {});
        if (!drain.isDone() || drain.number("lost") > 0)
        {
            cluster.addViolation(node + " was not drained: " + drain.state() + " " + drain.text("code") + ", " +
                drain.number("lost") + " players lost");
        }
        client.cancel(drain.id(), "drill");
        IneffectiveFaultException.unless(drain.number("total") > 0, node + " was empty before the drain");
        return node + " was drained: " + (kind == ProcessKind.GAME ? drain.number("total") + " instances ended" :
            drain.number("moved") + " players moved, the longest away for " + drain.number("awayMaxMs") + " ms");
    }
}
