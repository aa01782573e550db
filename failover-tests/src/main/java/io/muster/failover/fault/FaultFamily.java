package io.muster.failover.fault;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.bots.PlayerSimulationSettings;
import io.muster.console.load.run.ConcurrentRecorder;
import io.muster.failover.fault.environment.FaultRequirement;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.operations.local.ClusterPlan;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Several faults that meet one cluster in turn, each once. They get one verdict, and no round trips are compared.
 * <p>
 * The settings of a later member replace those of an earlier one, and the log lines and refusals that one member
 * excuses are excused in the whole run. So the members should need the same cluster, and excuse the same. Mind that
 * namespaces together with Python select the network emulator, in which a partition by nftables has no effect.
 */
public final class FaultFamily implements Fault
{
    private final String name;
    private final List<Fault> members;
    private Fault present;
    private int injections;

    public FaultFamily(final String name, final Fault... members)
    {
        this.name = name;
        this.members = List.of(members);
        present = members[0];
    }

    @Override
    public String name()
    {
        return name;
    }

    @Override
    public String description()
    {
        return members.stream().map(Fault::name).collect(Collectors.joining(", ", "in turn: ", ""));
    }

    @Override
    public Set<FaultRequirement> requirements()
    {
        return members.stream().flatMap((member) -> member.requirements().stream()).collect(Collectors.toSet());
    }

    @Override
    public boolean isOfServer()
    {
        return present.isOfServer();
    }

    @Override
    public void prepare(final ClusterPlan plan)
    {
        members.forEach((member) -> member.prepare(plan));
    }

    @Override
    public void setUp(final FaultyCluster cluster)
    {
        members.forEach((member) -> member.setUp(cluster));
    }

    @Override
    public void preparePlayers(final PlayerSimulationSettings players)
    {
        members.forEach((member) -> member.preparePlayers(players));
    }

    @Override
    public void begin(final FaultyCluster cluster, final ConcurrentRecorder recorder)
    {
        members.forEach((member) -> member.begin(cluster, recorder));
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        present = members.get(injections++);
        try
        {
            return present.name() + ": " + present.inject(cluster);
        }
        catch (final IneffectiveFaultException ex)
        {
            throw new IneffectiveFaultException(present.name() + ": " + ex.getMessage());
        }
    }

    @Override
    public String end(final FaultyCluster cluster, final ObjectNode json)
    {
        return members.stream().flatMap((member) -> member.end(cluster, json).lines())
            .collect(Collectors.joining("\n"));
    }

    @Override
    public void release()
    {
        members.forEach(Fault::release);
    }

    /** The drill asks this after each injection. */
    @Override
    public boolean mayStopNodes()
    {
        return present.mayStopNodes();
    }

    @Override
    public List<String> expectedLogLines()
    {
        return members.stream().flatMap((member) -> member.expectedLogLines().stream()).toList();
    }

    @Override
    public boolean mayDiverge()
    {
        return members.stream().anyMatch(Fault::mayDiverge);
    }

    /** Each member must meet players that play. */
    @Override
    public boolean awaitsPlayers()
    {
        return true;
    }

    @Override
    public int injectionsMin()
    {
        return members.size();
    }

    @Override
    public int injectionsMax()
    {
        return members.size();
    }
}
