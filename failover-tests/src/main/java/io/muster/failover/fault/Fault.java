package io.muster.failover.fault;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.bots.PlayerSimulationSettings;
import io.muster.console.load.run.ConcurrentRecorder;
import io.muster.failover.fault.environment.FaultRequirement;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.operations.local.ClusterPlan;

import java.util.List;
import java.util.Set;

/** A way in which machines fail. It can be injected again and again in one run. */
public interface Fault
{
    /**
     * Maximum increase of the 99th percentile of the players' round trips during a fault that they must not notice, in
     * milliseconds.
     */
    long SLOWDOWN_MAX_MS = 50;

    /** Name on the command line, such as {@code leader-kill}. */
    String name();

    /** A short description for the list of faults. */
    String description();

    /** Requirements on the machine. */
    default Set<FaultRequirement> requirements()
    {
        return Set.of();
    }

    /** True if the fault concerns {@code muster serve}, which then runs instead of a cluster. */
    default boolean isOfServer()
    {
        return false;
    }

    /** Processes of {@code muster serve} that run the nodes; 0 for separate nodes. */
    default int servers()
    {
        return isOfServer() ? 1 : 0;
    }

    /** Adds the settings that the fault needs, before the cluster is started. */
    default void prepare(final ClusterPlan plan)
    {
    }

    /**
     * Returns the endpoints to which players connect first.
     *
     * @param sessionNodes host:port of each session node, which is the default.
     */
    default List<String> playerEndpoints(final List<String> sessionNodes)
    {
        return sessionNodes;
    }

    /** Runs once when the cluster is up, before the players log in. */
    default void setUp(final FaultyCluster cluster)
    {
    }

    /** Changes the settings of the players, for example so that they have accounts. */
    default void preparePlayers(final PlayerSimulationSettings players)
    {
    }

    /** Runs once before the first injection, while the players play. */
    default void begin(final FaultyCluster cluster, final ConcurrentRecorder recorder)
    {
    }

    /**
     * Runs once after the last injection, while the players play.
     *
     * @param json receives further keys of the result.
     * @return a summary, or an empty text.
     */
    default String end(final FaultyCluster cluster, final ObjectNode json)
    {
        return "";
    }

    /** Releases what {@link #prepare} has created, after the cluster has stopped. */
    default void release()
    {
    }

    /**
     * Injects the fault, verifies that it had an effect, and ends it. On return every process has been started again,
     * but may not be ready yet.
     *
     * @return evidence of the effect.
     * @throws IneffectiveFaultException if it had no effect.
     */
    String inject(FaultyCluster cluster);

    /**
     * True if players must not notice the fault. Then the round trips of their inputs during the fault are compared
     * with those before.
     */
    default boolean isUnnoticeable()
    {
        return false;
    }

    /**
     * True if the round trips of the players' inputs are compared. A fault that players may notice is compared once
     * all nodes are healthy again. They may rise by {@link #SLOWDOWN_MAX_MS}, and the cluster has the settings of
     * {@code ./muster up}.
     */
    default boolean isCompared()
    {
        return isUnnoticeable();
    }

    /** The longest time that an input may wait for its acknowledgement in the phase DURING; 0 for any time. */
    default long inputWaitMsMax()
    {
        return 0;
    }

    /** True if nodes may stop or be declared down. A fault that players must not notice rarely allows it. */
    default boolean mayStopNodes()
    {
        return !isUnnoticeable();
    }

    /** Patterns of whole log lines that the fault may cause. Lines about a lost leader are always expected. */
    default List<String> expectedLogLines()
    {
        return List.of();
    }

    /** True if replicas may have different results for a while, as long as they agree in the end. */
    default boolean mayDiverge()
    {
        return false;
    }

    /** True if the fault ends all users by design. Their players must log in as new ones, and lose nothing else. */
    default boolean endsUsers()
    {
        return false;
    }

    /** True if no game may be lost with its node. */
    default boolean keepsGames()
    {
        return true;
    }

    /** True if all players must be back, and a game must finish, before the next injection. */
    default boolean awaitsPlayers()
    {
        return false;
    }

    /** Minimum number of injections in one run. */
    default int injectionsMin()
    {
        return 1;
    }

    /** Maximum number of injections in one run. */
    default int injectionsMax()
    {
        return Integer.MAX_VALUE;
    }
}
