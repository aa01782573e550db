package io.muster.operations.operate.node;

import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.LocalNode;
import io.muster.operations.operate.DrainOptions;
import io.muster.operations.operate.Operation;
import io.muster.operations.operate.OperationClient.OperationSteps;
import io.muster.operations.operate.OperationProgress;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Restarts nodes one after the other, and stops at the first one that fails. Before each step it reads again which
 * nodes are left, so another process can continue it at any time.
 */
public final class Roll implements OperationSteps
{
    private static final double NS_PER_S = 1e9;

    private final NodeControl control;
    private final RollPlan plan;
    private final Duration timeout;
    private final Consumer<String> out;
    /** The plan compares times, and the clock of this machine may be behind that of the first executor. */
    private final Set<String> restarted = new HashSet<>();

    /** @param out receives a line for each restarted node. */
    Roll(final NodeControl control, final RollPlan plan, final Duration timeout, final Consumer<String> out)
    {
        this.control = control;
        this.plan = plan;
        this.timeout = timeout;
        this.out = out;
    }

    /** Returns a roll of all nodes with the same build. */
    public static Roll ofAll(
        final NodeControl control, final Duration timeout, final Duration grace, final Consumer<String> out)
    {
        return new Roll(control, RollPlan.of(control, "all", null, Duration.ZERO, grace), timeout, out);
    }

    @Override
    public String run(final Operation operation, final OperationProgress progress)
    {
        final NodeSteps steps = new NodeSteps(control, progress, timeout);
        final int total = plan.nodes(control).size();
        List<LocalNode> left = left();
        while (!left.isEmpty() && !progress.isCancelled())
        {
            final LocalNode node = left.get(0);
            progress.progress(total - left.size(), total);
            try
            {
                restart(node, steps, operation);
            }
            catch (final CodedException ex)
            {
                throw new CodedException(ErrorCode.ENDED_OTHERWISE, operation + " stopped at " + node + " (" +
                    (total - left.size()) + " of " + total + " done): " + ex.getMessage() + next(operation));
            }
            left = left();
        }
        progress.progress(total - left.size(), total);
        return total - left.size() + " of " + total + " nodes restarted";
    }

    /** Returns the end of a sentence with the commands that can follow. */
    public static String next(final Operation roll)
    {
        return ". Next: ./muster roll --resume op-" + roll.id() + ", or --abort op-" + roll.id();
    }

    private List<LocalNode> left()
    {
        return plan.nodes(control).stream()
            .filter((node) -> !restarted.contains(node.name()) && !plan.isDone(control, node)).toList();
    }

    private void restart(final LocalNode node, final NodeSteps steps, final Operation operation)
    {
        final long beginNs = System.nanoTime();
        steps.awaitSafe(node, Set.of());
        steps.release(node, operation, DrainOptions.beforeStop(plan.grace()));
        steps.restart(node, plan.build());
        restarted.add(node.name());
        out.accept(String.format(Locale.ROOT, "%-10s ready after %.1f s%s", node, (System.nanoTime() - beginNs) /
            NS_PER_S, plan.build() == null ? "" : " with build " + plan.build()));
        if (!plan.settle().isZero())
        {
            Await.delay(plan.settle().toMillis());
            steps.awaitReady(node);
        }
    }
}
