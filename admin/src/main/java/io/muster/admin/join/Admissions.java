package io.muster.admin.join;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.admin.access.Caller;
import io.muster.admin.join.JoinTokens.IssuedToken;
import io.muster.codecs.OperationKind;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.join.JoinGrant;
import io.muster.operations.join.JoinRequest;
import io.muster.operations.join.JoinToken;
import io.muster.operations.join.JoinedNodes;
import io.muster.operations.local.FrontProcess;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.NodeSpec;
import io.muster.operations.local.NodeStatus;
import io.muster.operations.operate.Operation;
import io.muster.operations.operate.OperationClient;
import io.muster.operations.operate.OperationRequest;
import io.muster.operations.operate.OperationTarget;
import org.agrona.concurrent.NanoClock;

import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import static io.muster.node.text.PlainJson.JSON;

/** Makes tokens for joins, and grants the joins. The masters' log records both. */
public final class Admissions
{
    private static final int MINUTES = 15;
    /** The key of the operation that takes a number is this plus the number. */
    private static final long NUMBER_KEYS = 910_920_000_000L;

    public final JoinTokens tokens = new JoinTokens();

    private final Supplier<LocalCluster> listed;
    private final JoinSecrets secrets;
    private final NanoClock clock;

    /** @param listed returns the masters with the other nodes. */
    public Admissions(final Supplier<LocalCluster> listed, final JoinSecrets secrets, final NanoClock clock)
    {
        this.listed = listed;
        this.secrets = secrets;
        this.clock = clock;
    }

    /**
     * Makes a token, if a machine could join now. The result is the only place that contains the token.
     *
     * @param body    of {@code createJoinToken}.
     * @param address opens the port for joins, and returns its {@code host:port}.
     * @throws CodedException JOIN_REFUSED, or the reason for which the masters do not record the token.
     */
    public ObjectNode invite(final Caller caller, final JsonNode body, final Supplier<String> address)
    {
        final LocalCluster cluster = listed.get();
        if (JoinedNodes.isOnLoopback(cluster))
        {
            throw ErrorCode.JOIN_REFUSED.exception("no other machine can reach the masters at " + cluster.members() +
                "; give them addresses of a private network, such as master.members = \"0=10.0.0.1:20000\" for a" +
                " server, and start them again");
        }
        idOf(cluster);
        secrets.read("");
        SharedSettings.read(cluster);
        requireRegions(cluster);

        final String region = body.path("region").asText();
        final int minutes = body.path("expiresMinutes").asInt(MINUTES);
        final JoinToken token = JoinToken.random(address.get());
        final ObjectNode reply = JSON.createObjectNode().put("id", token.id()).put("region", region)
            .put("expiresMs", System.currentTimeMillis() + TimeUnit.MINUTES.toMillis(minutes))
            .put("token", token.text()).set("certificateNames", JSON.valueToTree(secrets.certificateNames()));
        record(cluster, change(caller, body.path("reason").asText(),
            "create join token " + token.id() + " for " + region + ", valid " + minutes + " min"));
        tokens.add(new IssuedToken(token, region, caller, clock.nanoTime() + TimeUnit.MINUTES.toNanos(minutes)));

        return reply;
    }

    /**
     * Returns all that a front node needs. A refusal leaves the token unused.
     *
     * @param key  the public key of the machine.
     * @param from its address, for the audit.
     */
    public JoinGrant admit(final IssuedToken issued, final String key, final String from, final JoinRequest request)
    {
        final LocalCluster cluster = listed.get();
        final String id = idOf(cluster);
        if (!request.cluster().isEmpty() && !request.cluster().equals(id))
        {
            throw ErrorCode.JOIN_DIRECTORY_FOREIGN.exception("the directory has joined the cluster " +
                request.cluster() + ", and the token is of the cluster " + id);
        }
        final Map<String, String> files = secrets.read(request.certificateName());
        final Map<String, String> settings = SharedSettings.read(cluster);
        settings.put("master.members", cluster.members());
        settings.put("node.region", issued.region);

        return new JoinGrant(
            id, issued.use(key, clock.nanoTime(), () -> numberOf(cluster, issued, from, request)), settings, files);
    }

    /** Clients choose only among named regions, and the players of a node without a region would get far rooms. */
    private static void requireRegions(final LocalCluster cluster)
    {
        for (final LocalNode node : cluster.nodes())
        {
            if (FrontProcess.runs(node.spec().kind()) &&
                cluster.status(node).filter((it) -> it.text("region").isEmpty()).isPresent())
            {
                throw ErrorCode.JOIN_REFUSED.exception(node.name() + " has no region, so its players would get games" +
                    " on the new machine; set node.region, such as node.region = eu, and start it again");
            }
        }
    }

    /** Returns the id of the cluster's history. */
    private static String idOf(final LocalCluster cluster)
    {
        final NodeStatus leader = cluster.leader().flatMap(cluster::status)
            .orElseThrow(() -> ErrorCode.NOBODY_LEADS.exception("no master leads"));

        return Long.toHexString(leader.number("history_id"));
    }

    private static int numberOf(
        final LocalCluster cluster, final IssuedToken issued, final String from, final JoinRequest request)
    {
        final List<? extends JsonNode> rows = JoinedNodes.rowsOf(cluster);
        if (request.number() != 0)
        {
            if (request.cluster().isEmpty())
            {
                requireLost(rows, request.number());
            }
            record(cluster, joining(issued, request.number(), from));

            return request.number();
        }
        // The masters accept each key of an operation once. So two joins get different numbers, also through two admin
        // processes, and also while the first machine has not started its nodes yet.
        final int highest = rows.stream().flatMap((row) -> JoinedNodes.of(row).stream()).mapToInt(NodeSpec::number)
            .max().orElse(JoinedNodes.NUMBER_MIN - 1);
        for (int number = highest + 1; number <= JoinedNodes.NUMBER_MAX; number++)
        {
            if (!isListed(cluster, number) &&
                takes(cluster, joining(issued, number, from).withKey(NUMBER_KEYS + number)))
            {
                return number;
            }
        }

        throw ErrorCode.JOIN_REFUSED.exception("all numbers are used; take that of a former machine with --replace");
    }

    private static void requireLost(final List<? extends JsonNode> rows, final int number)
    {
        final List<? extends JsonNode> nodes =
            rows.stream().filter((row) -> JoinedNodes.of(row).filter((it) -> it.number() == number).isPresent())
                .toList();
        if (nodes.isEmpty() || nodes.stream().anyMatch((row) -> row.path("up").asBoolean()))
        {
            throw ErrorCode.JOIN_REFUSED.exception("--replace needs a joined machine that is down, but " +
                FrontProcess.nameOf(number) + (nodes.isEmpty() ? " is not known" : " is still up for the masters"));
        }
    }

    private static boolean isListed(final LocalCluster cluster, final int number)
    {
        return cluster.nodes().stream().anyMatch((node) -> node.spec().number() == number);
    }

    private static boolean takes(final LocalCluster cluster, final OperationRequest request)
    {
        try
        {
            record(cluster, request);

            return true;
        }
        catch (final CodedException ex)
        {
            if (ex.error() != ErrorCode.KEY_REUSED)
            {
                throw ex;
            }

            return false;
        }
    }

    private static OperationRequest joining(final IssuedToken issued, final int number, final String from)
    {
        return change(issued.creator, "", "join " + FrontProcess.nameOf(number) + " to " + issued.region + " from " +
            from + " with token " + issued.token.id());
    }

    private static OperationRequest change(final Caller caller, final String reason, final String text)
    {
        return OperationRequest.of(OperationKind.CHANGE_TOKEN, OperationTarget.CLUSTER, reason)
            .withBy(caller.name()).withParameters(text);
    }

    /** The operation has ended already if a join is repeated after a lost reply of the masters. */
    private static void record(final LocalCluster cluster, final OperationRequest request)
    {
        final OperationClient operations = new OperationClient(cluster);
        final Operation begun = operations.begin(request);
        if (begun.state().equals("running"))
        {
            operations.run(begun, (operation, progress) -> request.parameters());
        }
    }
}
