package io.muster.operations.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.OperationKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.TargetKind;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.version.PagePart;
import io.muster.node.version.PageTransfer;
import io.muster.node.version.VersionFile;
import io.muster.node.version.VersionTransfer;
import io.muster.operations.cluster.world.AuditedChanges;
import io.muster.operations.cluster.world.Requester;
import io.muster.operations.cluster.world.ShardAddition;
import io.muster.operations.cluster.world.WorldCall;
import io.muster.operations.cluster.world.WorldCalls;
import io.muster.operations.find.CrashReader;
import io.muster.operations.find.RecordFinder;
import io.muster.operations.find.Records;
import io.muster.operations.find.Replicas;
import io.muster.operations.find.TargetFinder;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.master.MasterPage;
import io.muster.operations.master.MasterPages;
import io.muster.operations.operate.DrainOptions;
import io.muster.operations.operate.GameForecast;
import io.muster.operations.operate.Operation;
import io.muster.operations.operate.OperationClient;
import io.muster.operations.operate.OperationRequest;
import io.muster.operations.operate.OperationTarget;
import io.muster.operations.operate.OperationText;
import io.muster.operations.progress.WaitNotice;
import io.muster.operations.release.VersionShapes;
import io.muster.operations.report.ClusterReport;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import static io.muster.node.text.PlainJson.JSON;

/** A cluster whose status pages this process reaches. The admin API serves one, and commands use one themselves. */
public final class DirectCluster implements Cluster
{
    /** The length of a list whose caller gives no limit. */
    private static final int ROWS = 100;
    private static final int SUMMARY_BYTES_MAX = 160;
    private static final long DEADLINE_MS = TimeUnit.HOURS.toMillis(1);
    private static final long SPREAD_MS = TimeUnit.SECONDS.toMillis(30);

    /** Longer than a game may take to load. */
    private static final Duration MOVE_TIMEOUT = Duration.ofMinutes(15);

    private final LocalCluster cluster;
    private final Supplier<LocalCluster> listed;
    private final OperationClient operations;
    private final WorldCalls world;
    /** Created with the first upload. It remembers which masters reply. */
    private volatile PageTransfer pages;

    /**
     * @param cluster has at least the masters.
     * @param listed  returns the masters with the other nodes, or throws a CodedException that says why it cannot.
     */
    public DirectCluster(final LocalCluster cluster, final Supplier<LocalCluster> listed, final WaitNotice notice)
    {
        this.cluster = cluster;
        this.listed = listed;
        operations = new OperationClient(cluster, this::processes, notice);
        world = new WorldCalls(listed, operations);
    }

    /** Returns all processes whose addresses are known, which may be only the masters. */
    public LocalCluster processes()
    {
        try
        {
            return listed.get();
        }
        catch (final CodedException unlisted)
        {
            return cluster;
        }
    }

    public OperationClient operations()
    {
        return operations;
    }

    public WorldCalls world()
    {
        return world;
    }

    @Override
    public RecordPage search(final RecordSearch search)
    {
        final Replicas replicas = new Replicas(cluster, mastersFor(search));
        final RecordFinder found = new RecordFinder(replicas).find(search.query(), search.limit());
        return new RecordPage(
            found.rows(), found.hasMore(), found.position(), replicas.respondingReplica().name(), found.explanation());
    }

    private List<LocalNode> mastersFor(final RecordSearch search)
    {
        final List<LocalNode> masters = cluster.nodes(ProcessKind.MASTER);
        if (search.masterOrNull() != null)
        {
            return List.of(masters.stream().filter((node) -> node.spec().number() == search.masterOrNull()).findFirst()
                .orElseThrow(() -> ErrorCode.OPTION_INVALID.exception("there is no master " + search.masterOrNull())));
        }
        final LocalNode last = search.sparesLeader() ? cluster.leader().orElse(null) : null;
        return masters.stream().sorted(Comparator.comparing((master) -> master == last)).toList();
    }

    @Override
    public JsonNode call(final ClusterCall call, final ObjectNode arguments)
    {
        return call(call, arguments, requester(null));
    }

    /** Returns the reply to a call. The audit records a change, and names a user by its id only. */
    public JsonNode call(final ClusterCall call, final ObjectNode arguments, final Requester requester)
    {
        if (call.auditOrNull() == null)
        {
            return carryOut(call, arguments);
        }

        final OperationTarget target = !arguments.has("user") ? OperationTarget.CLUSTER :
            new OperationTarget(TargetKind.USER, targets().userId(arguments.path("user").asText()));
        final String summary = call.name().toLowerCase(Locale.ROOT) + " " + arguments.path("area").asText();
        return new AuditedChanges(operations).record(
            OperationRequest.of(call.auditOrNull(), target, arguments.path("reason").asText()).withBy(requester.name())
            .withParameters(OperationText.shorten(OperationText.printable(summary.strip()), SUMMARY_BYTES_MAX) + " " +
            requester.channel()), () -> (ObjectNode)carryOut(call, arguments.deepCopy().without("reason")));
    }

    private JsonNode carryOut(final ClusterCall call, final ObjectNode arguments)
    {
        final long id = arguments.path("id").asLong();
        return switch (call)
        {
            case SUMMARY -> new ClusterReport(cluster).summary();
            case MASTERS -> new ClusterReport(cluster).masters();
            case PROCESSES -> page(processes().nodes().stream().map(LocalNode::spec).map((node) -> Cluster.arguments()
                .put("name", node.name()).put("kind", node.kind().word()).put("id", node.nodeId())).toList());
            case GAMES ->
                page(listed.get().gameTypes().stream().map((game) -> Cluster.arguments().put("name", game)).toList());
            case ENGINE_SERVERS -> new EngineServerList(listed.get()).all();
            case ENGINE_SERVER -> new EngineServerList(listed.get()).named(arguments.path("server").asText());
            case VERSIONS -> page(versions().list());
            case VERSION_CHANGES -> versions().changes(arguments);
            case SAVED_RECORDS -> Cluster.arguments().set("items",
                JSON.valueToTree(versions().review().running().recordsOf(arguments.path("collection").asText())));
            case SNAPSHOTS -> page(snapshots());
            case SETTINGS -> page(KnownSettings.read(processes()).rows(arguments.path("all").asBoolean()));
            case CRASH -> new CrashReader(cluster).of(id);
            case QUEUES -> page(new MatchNodes(listed.get()).queues());
            case TICKETS -> tickets().list(arguments.path("queue").asText(), arguments.path("limit").asInt(ROWS));
            case EXPLAIN -> tickets().explain(arguments.path("id").asText());
            case UPGRADE -> ProcessVersions.read(processes()).json();
            case CHECK_UPGRADE -> new UpgradeFinalizer(processes(), arguments.path("version").asText())
                .check(arguments.path("withoutBackup").asBoolean());
            case REVOKE_KEYS -> revokeKeys(String.valueOf(targets().userId(arguments.path("user").asText())),
                arguments.path("clientId").asBoolean());
            case REVOKE_ALL_KEYS -> revokeKeys("all", false);
            case PUT_AREA -> new AreaChanges(cluster).put(arguments);
            case DELETE_AREA -> new AreaChanges(cluster).delete(arguments.path("area").asText());
        };
    }

    private VersionChanges versions()
    {
        return new VersionChanges(cluster, this::processes, world);
    }

    @Override
    public String upload(final Path bundle)
    {
        return upload(bundle, OperationRequest.operator());
    }

    /** @param by the operator or the token, for the audit. */
    String upload(final Path bundle, final String by)
    {
        final String version = versions().upload(bundle);
        // An entry of the kind DEPLOY would need the lock of deployments.
        operations.note(OperationKind.CHANGE_SETTING, "upload_version " + version, by);
        return version;
    }

    @Override
    public int[] store(final List<PagePart> parts)
    {
        if (pages == null)
        {
            pages = new PageTransfer(cluster.versions());
        }
        return pages.store(parts);
    }

    @Override
    public void download(final VersionFile file, final Path target)
    {
        cluster.versions().fetch(file, target);
    }

    /** Writes a bundle together with its large page, as {@link PortableJar#write} does. */
    public void writeWithPage(final Path bundle, final OutputStream out) throws IOException
    {
        final VersionTransfer masters = cluster.versions();
        PortableJar.write(bundle, (content) -> (entry) -> masters.copy(content, entry), out);
    }

    /**
     * Returns a sample of the stored documents that the records of a bundle read, as {@code items}; or the
     * {@code reason} for which there is none.
     */
    public ObjectNode sampleFor(final Path bundle)
    {
        try
        {
            final Set<String> collections = VersionShapes.of(bundle).savedRecords().keySet();
            return collections.isEmpty() ? Cluster.arguments() : world.sample(collections);
        }
        catch (final CodedException ex)
        {
            return Cluster.arguments().put("reason", ex.getMessage());
        }
    }

    /** Returns the name of the current version. It is empty without one, and while no master replies. */
    public String currentVersion()
    {
        try
        {
            return versions().review().current();
        }
        catch (final CodedException ex)
        {
            return "";
        }
    }

    private TicketReports tickets()
    {
        return new TicketReports(new MatchNodes(listed.get()), records());
    }

    private static JsonNode page(final List<ObjectNode> items)
    {
        return Cluster.arguments().set("items", JSON.createArrayNode().addAll(items));
    }

    private List<ObjectNode> snapshots()
    {
        final List<MasterPage> pages = MasterPages.of(cluster).readAll();
        if (pages.isEmpty())
        {
            throw ErrorCode.REPLICAS_UNREACHABLE.exception("no master replies");
        }
        return pages.stream().map(MasterPage::snapshotRow).toList();
    }

    private JsonNode revokeKeys(final String user, final boolean isClientId)
    {
        final String code = cluster.nodes(ProcessKind.MASTER).stream()
            .flatMap((node) -> cluster.command(node, "/revoke-keys?user=" + user + "&clientId=" + isClientId).stream())
            .findFirst().orElseThrow(() -> ErrorCode.RESULT_UNKNOWN.exception(
                "no master has confirmed the command; repeat it, which is harmless"));
        if (!code.equals(RefusalCode.NONE.name()))
        {
            throw ErrorCode.TARGET_UNKNOWN.exception("there is no user " + user);
        }
        return Cluster.arguments().put("user", user).put("outcome", "revoked");
    }

    @Override
    public JsonNode call(final WorldCall call, final ObjectNode arguments, final String key)
    {
        return world.call(call, arguments, requester(key));
    }

    @Override
    public BegunOperation addShard(final ObjectNode arguments)
    {
        final ShardAddition addition = world.shardAddition(arguments, requester(UUID.randomUUID().toString()));
        return new BegunOperation(addition.begin(), addition::run);
    }

    private static Requester requester(final String key)
    {
        return new Requester(OperationRequest.operator(), "via=cli", key);
    }

    @Override
    public BegunOperation begin(final ObjectNode change)
    {
        final OperationPlan plan = plan(change);
        final Operation begun = operations.begin(plan.request());
        return new BegunOperation(plan.withWarnings(begun), (listener) -> plan.stepsOrNull() != null ?
            operations.run(begun, plan.stepsOrNull()) :
            awaitEnd(begun, (running) -> listener.accept(OperationText.progress(running))));
    }

    /**
     * Checks a change, and returns its operation. Snapshots, and changes of the leader and of processes, have steps
     * of their own, which the commands and the admin API take with {@link #processes}.
     */
    public OperationPlan plan(final JsonNode change)
    {
        final String kind = change.path("kind").asText();
        final String target = change.path("target").asText();
        final String reason = change.path("reason").asText();
        return switch (kind)
        {
            case "kick" -> OperationPlan.ofMasters(OperationRequest.of(
                OperationKind.KICK, new OperationTarget(TargetKind.USER, targets().userId(target)), reason));
            case "close-instance" -> OperationPlan.ofMasters(OperationRequest.of(OperationKind.CLOSE_INSTANCE,
                new OperationTarget(TargetKind.INSTANCE, targets().instanceId(target)), reason));
            case "move" -> OperationPlan.ofMasters(OperationRequest.of(OperationKind.MOVE,
                new OperationTarget(TargetKind.INSTANCE, targets().instanceId(target)), reason)
                .withTimeout(MOVE_TIMEOUT).withParameters(change.has("to") ? "to=" + change.path("to").asText() : "")
                .withOptions(change.has("to") ? "&toNodeId=" + nodeOf(change.path("to").asText()).id() : ""));
            case "drain" -> OperationPlan.ofMasters(drainOptions(change).request(nodeOf(target), reason));
            case "change-setting" ->
            {
                final SettingChange setting = SettingChange.of(processes(), target, change.path("value").asText());
                yield new OperationPlan(setting.request(reason), (begun, progress) -> setting.apply(cluster), false);
            }
            case "change-queue" -> new QueueChanges(new MatchNodes(listed.get()), reason).change(target, change);
            case "replace-ranges" -> new QueueChanges(new MatchNodes(listed.get()), reason)
                .replace(target, change.path("by").asText(), operations);
            case "deploy" -> versions().deploy(target, change, reason);
            case "rollback" -> versions().rollBack(target, change.path("force").asBoolean(), reason);
            case "finalize" ->
                new UpgradeFinalizer(processes(), target).plan(change.path("withoutBackup").asBoolean(), reason);
            default -> throw new IllegalArgumentException(kind + " has steps of its own");
        };
    }

    private static DrainOptions drainOptions(final JsonNode change)
    {
        return new DrainOptions(
            Duration.ofMillis(change.path("deadlineMs").asLong(DEADLINE_MS)), change.path("atDeadline").asText("keep"),
            Duration.ofMillis(change.path("spreadMs").asLong(SPREAD_MS)), change.path("joins").asBoolean(),
            change.path("keep").asBoolean(), change.path("force").asBoolean(),
            change.path("move").asBoolean());
    }

    /** A listed node may never have registered; then the log refuses its drain. */
    private OperationTarget nodeOf(final String idOrName)
    {
        return processes().nodes().stream().filter((node) -> node.spec().kind() != ProcessKind.MASTER &&
            (idOrName.equals(node.name()) || idOrName.equals(String.valueOf(node.spec().nodeId()))))
            .findFirst().map(OperationTarget::of)
            .orElseGet(() -> new OperationTarget(TargetKind.NODE, targets().nodeId(idOrName)));
    }

    private TargetFinder targets()
    {
        return new TargetFinder(records());
    }

    private Records records()
    {
        return new Records(new Replicas(cluster, cluster.nodes(ProcessKind.MASTER)));
    }

    @Override
    public Operation find(final long id)
    {
        return operations.find(id);
    }

    @Override
    public List<Operation> find(final String where, final int rowsMax)
    {
        return operations.find(where, rowsMax);
    }

    @Override
    public JsonNode forecast(final ObjectNode change)
    {
        return GameForecast.of(processes(), change);
    }

    @Override
    public long position()
    {
        return operations.position();
    }

    @Override
    public WaitNotice notice()
    {
        return operations.notice();
    }

    @Override
    public Operation cancel(final long id, final String by)
    {
        return operations.cancel(id, by);
    }
}
