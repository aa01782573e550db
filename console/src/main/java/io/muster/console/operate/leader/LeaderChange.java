package io.muster.console.operate.leader;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.operate.Confirmation;
import io.muster.node.error.ErrorCode;
import io.muster.node.machine.Endpoint;
import io.muster.node.probe.ControlProbe;
import io.muster.node.probe.ProbeCommands;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.DirectCluster;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.NodeSpec;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.operate.Operation;
import io.muster.operations.operate.OperationClient;
import io.muster.operations.operate.OperationText;
import io.muster.operations.operate.leader.LeaderChangeChecks;
import io.muster.operations.operate.leader.LeaderChangeChecks.Conditions;
import io.muster.operations.operate.leader.LeaderChangeRequest;
import io.muster.operations.operate.leader.MasterStates;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Changes the leader at an operator's request: checks, asks, requests, measures and reports. */
final class LeaderChange
{
    private static final double NS_PER_S = 1e9;
    private static final long TIMEOUT_NS_MIN = Duration.ofSeconds(5).toNanos();
    private static final long TIMEOUT_NS_MAX = Duration.ofMinutes(10).toNanos();
    /** Kinds of operations that exclude a change of the leader. So does each operation on a master. */
    private static final Set<String> LOCKING = Set.of("roll", "finalize", "restore", "drill");

    private final LeaderChangeOptions options;
    private final PrintWriter out;
    private final LocalCluster cluster;
    private final OperationClient operations;
    private final LeaderChangeChecks checks;

    private LeaderChange(final LeaderChangeOptions options, final PrintWriter out)
    {
        this.options = options;
        this.out = out;
        final DirectCluster direct = options.cluster.direct();
        cluster = direct.processes();
        operations = direct.operations();
        checks = new LeaderChangeChecks(() -> MasterStates.read(cluster), this::runningOperation);
    }

    /** Makes a master the leader, or any other than the current one. @param target its name, or null. */
    static void run(final LeaderChangeOptions options, final PrintWriter out, final String target)
    {
        if (options.timeoutNs < TIMEOUT_NS_MIN || options.timeoutNs > TIMEOUT_NS_MAX)
        {
            throw ErrorCode.OPTION_INVALID.exception("--timeout must be from 5s to 10m");
        }
        if (options.cluster.isRemote())
        {
            options.cluster.refuseWithServer("--wait", "--timeout", "--force", "--dry-run", "--expect-leader");
            out.println(runRemote(options, options.cluster.cluster(), target));
        }
        else
        {
            new LeaderChange(options, out).run(target);
        }
    }

    /** The admin API checks the preconditions. The gap is not measured, since the masters are out of reach. */
    private static String runRemote(
        final LeaderChangeOptions options, final Cluster remote, final String target)
    {
        if (!options.isConfirmed && !ask(target == null ? "another master" : target))
        {
            return "Nothing was changed.";
        }
        final ObjectNode request = target == null ?
            Cluster.change("demote", "", options.reason) :
            Cluster.change("promote", target, options.reason);
        if (options.expectedTerm != null)
        {
            request.put("expectTerm", options.expectedTerm);
        }
        final Operation begun = remote.begin(request).operation();
        return options.isDetached ? begun(options, begun.id()) :
            ended(options, remote.awaitEnd(begun).requireDone());
    }

    private static String ended(final LeaderChangeOptions options, final Operation change)
    {
        return options.isJson ? change.row().toPrettyString() : change.text("leader") + " leads.";
    }

    private static String begun(final LeaderChangeOptions options, final long id)
    {
        return options.isJson ? "{\"operation\": " + id + "}" :
            "Operation op-" + id + " has begun; ./muster operation op-" + id + " --watch shows its result.";
    }

    private void run(final String target)
    {
        final MasterStates states = awaitPossible(target);
        final String leader = states.leader().name();
        if (options.isDryRun)
        {
            reportCheck(states);
            return;
        }
        if (!isConfirmed(states, target))
        {
            out.println("Nothing was changed.");
            return;
        }
        // The state may have changed while the operator read the question.
        options.expectedLeader = leader;
        options.expectedTerm = states.term();
        final LeaderChangeRequest request = request(target);
        if (options.isDetached)
        {
            awaitPossible(target);
            out.println(begun(options, request.begin()));
            return;
        }
        if (options.cluster.data().isEmpty())
        {
            // The probe needs the cluster's key, and an address of this machine that the masters reach.
            awaitPossible(target);
            request.begin();
            request.awaitLeader();
            out.println(ended(options, request.operation()));
            return;
        }
        try (ControlProbe probe = probe())
        {
            awaitPossible(target);
            final long beginNs = System.nanoTime();
            final long id = request.begin();
            final String newLeader = request.awaitLeader();
            final ProbeCommands commands = probe.end();
            report(new LeaderChangeResult(id, leader, newLeader, states.term(),
                MasterStates.read(cluster).term(), commands.longestMs(), commands.resent(), commands.unanswered()),
                request.operation(), System.nanoTime() - beginNs);
        }
    }

    private MasterStates awaitPossible(final String target)
    {
        return operations.notice().during(checks::obstacle, () -> checks.await(target,
            new Conditions(options.waitNs, options.isForced, options.expectedLeader, options.expectedTerm)));
    }

    private void reportCheck(final MasterStates states)
    {
        if (options.isJson)
        {
            out.println("{\"isPossible\": true}");
            return;
        }
        states.print(out);
        out.println("The change is possible. Nothing was changed.");
    }

    private ControlProbe probe()
    {
        final List<LocalNode> masters = cluster.nodes(ProcessKind.MASTER);
        // The masters of other servers are on other machines.
        final NodeSpec first =
            masters.stream().filter((master) -> master.process().isPresent()).findFirst().orElse(masters.get(0)).spec();
        return new ControlProbe(
            cluster.clusterKeyFile(),
            first.aeron().resolveSibling("console-" + ProcessHandle.current().pid()),
            first.host(),
            masters.stream().map(LocalNode::spec)
                .map((master) -> master.number() + "=" + Endpoint.of(master.host(), master.firstPort()))
                .collect(Collectors.joining(",")));
    }

    private LeaderChangeRequest request(final String target)
    {
        final String named = target == null ? options.expectedLeader : target;
        final LocalNode node = cluster.nodes(ProcessKind.MASTER).stream()
            .filter((master) -> master.name().equals(named)).findFirst().orElseThrow();
        return (target == null ? LeaderChangeRequest.demote(cluster, node, options.reason) :
            LeaderChangeRequest.promote(cluster, node, options.reason))
            .withTimeout(Duration.ofNanos(options.timeoutNs)).through(operations);
    }

    /** Returns a description of an operation that prevents the change, if there is one. */
    private Optional<String> runningOperation()
    {
        return operations.findActive().stream().filter((operation) ->
            LOCKING.contains(operation.kind()) || operation.text("target").startsWith("master-"))
            .findFirst().map(OperationText::describe);
    }

    private boolean isConfirmed(final MasterStates states, final String target)
    {
        if (options.isForced)
        {
            Confirmation.requireName(target == null ? states.leader().name() : target, options.confirmed,
                "logins and joins may wait as long as after a crash");
        }
        if (options.isForced || options.isConfirmed)
        {
            return true;
        }
        states.print(out);
        out.flush();
        return ask(target == null ? "another master than " + states.leader().name() : target);
    }

    private static boolean ask(final String next)
    {
        return Confirmation.ask("Make " + next + " the leader? Games continue; logins and joins wait for about 0.3 s.");
    }

    private void report(final LeaderChangeResult result, final Operation ended, final long durationNs)
    {
        if (options.isJson)
        {
            final ObjectNode restarts = ended.row().deepCopy().retain("restarted", "down");
            out.println(result.json().setAll(restarts).toPrettyString());
            return;
        }
        out.printf(Locale.ROOT, "%s leads (term %d), %.1f s after the request.%n",
            result.to(), result.termAfter(), durationNs / NS_PER_S);
        out.printf(Locale.ROOT, "Commands waited for %d ms at most; %d were sent again, %d were lost.%n",
            result.gapMs(), result.commandsResent(), result.commandsLost());
    }
}
