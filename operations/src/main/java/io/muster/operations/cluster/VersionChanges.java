package io.muster.operations.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.ChangeVersionEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.OperationKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.VersionAction;
import io.muster.game.old.JarMark;
import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.version.PageContent;
import io.muster.node.version.PageIndex;
import io.muster.node.version.PageTransfer;
import io.muster.node.version.VersionFile;
import io.muster.node.version.ZipFiles;
import io.muster.operations.cluster.world.WorldCalls;
import io.muster.operations.find.Records;
import io.muster.operations.find.Replicas;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.NodeStatus;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.operate.OperationClient;
import io.muster.operations.operate.OperationProgress;
import io.muster.operations.operate.OperationRequest;
import io.muster.operations.operate.OperationTarget;
import io.muster.operations.operate.Operations;
import io.muster.operations.release.VersionShapes;
import org.agrona.ExpandableArrayBuffer;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/** Lists the versions of the games, and plans deployments and rollbacks. The result of each is a sentence. */
final class VersionChanges
{
    /** The longest time in which all game nodes must have loaded a version. */
    private static final long LOAD_MS = TimeUnit.MINUTES.toMillis(2);
    /** Longer than an election. */
    private static final long LEADER_MS = TimeUnit.SECONDS.toMillis(60);
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final int WHOLE_SHARE = 100;
    private static final int CRASHES = 3;
    private static final int PART_BYTES = 7_000;

    private final LocalCluster cluster;
    private final Supplier<LocalCluster> processes;
    private final WorldCalls world;

    /** @param processes returns the nodes whose names are known. */
    VersionChanges(final LocalCluster cluster, final Supplier<LocalCluster> processes, final WorldCalls world)
    {
        this.cluster = cluster;
        this.processes = processes;
        this.world = world;
    }

    /** Returns the versions with the names of their games, newest first. */
    List<ObjectNode> list()
    {
        final List<ObjectNode> games = records().all("games", "");
        final List<ObjectNode> versions = new ArrayList<>(records().all("versions", ""));
        versions.sort(Comparator.comparingLong((row) -> -row.path("number").asLong()));
        versions.forEach((row) -> row.putArray("games").addAll(games.stream()
            .filter((game) -> game.get("version").equals(row.get("version")))
            .map((game) -> game.get("game")).toList()));
        return versions;
    }

    /** A change whose console has died must not keep out the next one, which may be an urgent rollback. */
    private void prepare()
    {
        final OperationClient operations = new OperationClient(cluster);
        operations.find("state=paused", Operations.ACTIVE_MAX).stream()
            .filter((it) -> it.kind().matches("deploy|rollback"))
            .forEach((abandoned) -> operations.cancel(abandoned.id(), OperationRequest.operator()));
    }

    /** A follower may lack the latest change. */
    private Records records()
    {
        return new Records(
            new Replicas(cluster, cluster.leader().map(List::of).orElse(cluster.nodes(ProcessKind.MASTER))));
    }

    private Optional<ObjectNode> find(final String where)
    {
        return records().find("versions", where, null, 1).stream().findFirst();
    }

    /** Returns the name of the version in a state, or an empty text. */
    private String in(final String state)
    {
        return find("state=" + state).map((row) -> row.path("version").asText()).orElse("");
    }

    /** Checks and stores a bundle, and returns its name. A new jar that no compiler has seen gets the mark. */
    String upload(final Path file)
    {
        read(file);
        try (ZipFile zip = ZipFiles.open(file))
        {
            // A change of balance data must keep the rules of the current version.
            if (!JarMark.isDueFor(zip) || isAccepted(file) || review().running().hasCodeOf(VersionShapes.of(file)))
            {
                return cluster.versions().storeBundle(file);
            }
            return VersionFile.withScratch((marked) ->
            {
                ZipFiles.writeWith(marked, zip, JarMark.FILE, JarMark.bytes());
                return cluster.versions().storeBundle(marked);
            });
        }
        catch (final IOException ex)
        {
            throw unreadable(file, ex);
        }
    }

    /** Checks a bundle, unless the masters have its definitions from an earlier deployment. */
    private Bundle read(final Path file)
    {
        return isAccepted(file) ? Bundle.accepted(file) : new Bundle(file);
    }

    private boolean isAccepted(final Path file)
    {
        try
        {
            return find("version=" + Keyword.text(VersionFile.versionOf(file)))
                .filter((row) -> row.path("state").asText().matches("current|trial|former|withdrawn")).isPresent();
        }
        catch (final IOException ex)
        {
            throw unreadable(file, ex);
        }
    }

    private static CodedException unreadable(final Path file, final IOException ex)
    {
        return ErrorCode.VERSION_INCOMPLETE.exception("cannot read " + file + ": " + ex.getMessage(), ex);
    }

    ReleaseReview review()
    {
        return new ReleaseReview(cluster, world, list());
    }

    private ReleaseReview reviewOf(final String name, final JsonNode change)
    {
        return review()
            .ofDeployment(name, change.path("share").asInt(WHOLE_SHARE) < WHOLE_SHARE, change.has("replaces"));
    }

    /** Returns the findings of the deployment of a {@code version} with a {@code share}, or else of a rollback. */
    JsonNode changes(final JsonNode query)
    {
        return (query.has("version") ? reviewOf(query.path("version").asText(), query) : review().ofRollback())
            .toJson();
    }

    /** @param change may have the options {@code share}, {@code crashes}, {@code replaces} and {@code force}. */
    OperationPlan deploy(final String name, final JsonNode change, final String reason)
    {
        prepare();
        final Bundle bundle = VersionFile.withScratch((file) ->
        {
            cluster.versions().fetch(VersionFile.of(name + ".jar"), file);
            return read(file);
        });
        if (!bundle.page().isEmpty())
        {
            requireStored(bundle.page());
        }
        final int share = change.path("share").asInt(WHOLE_SHARE);
        final boolean isForced = change.path("force").asBoolean();
        final ReleaseReview planned = reviewOf(name, change);
        return new OperationPlan(OperationRequest.of(OperationKind.DEPLOY, OperationTarget.CLUSTER, reason)
            .withTimeout(TIMEOUT.plus(enginesWait(bundle)))
            .withParameters("target=" + name + " share=" + share + auditOf(isForced)),
            (operation, progress) ->
            {
                final String current = in("current");
                if (!change.path("replaces").asText(current).equals(current))
                {
                    throw ErrorCode.VERSION_REFUSED.exception("another deployment has made " + current + " current");
                }
                // The lock of the operation begins only after the plan.
                final ReleaseReview review = planned.current().equals(current) ? planned : reviewOf(name, change);
                review.require(isForced);
                final String trial = in("trial");
                final String result = current.equals(name) ? name + " is current already." :
                    release(name, bundle, progress, message(name, VersionAction.SWITCH).share((short)share)
                    .crashesMax(change.path("crashes").asInt(CRASHES))
                    .replaced(current.isEmpty() ? Keyword.NONE : Keyword.of(current))) + (share == WHOLE_SHARE ?
                    " is current." : " gets " + share + "% of the new instances.");
                final boolean endsTrial = !trial.isEmpty() && !trial.equals(name) && !current.equals(name);
                return result + (endsTrial ? " The trial of " + trial + " has ended." : "") + review.remember();
            }, true, planned.require(isForced));
    }

    private void requireStored(final PageIndex page)
    {
        final Set<PageContent> lacking = Set.copyOf(new PageTransfer(cluster.versions()).lacking(page.contents()));
        page.files().forEach((path, content) ->
        {
            if (lacking.contains(content))
            {
                throw ErrorCode.VERSION_INCOMPLETE.exception("the masters lack " + lacking.size() + " of the files " +
                    (path.startsWith(Bundle.PAGE) ?
                    "of the page, such as " + path.substring(Bundle.PAGE.length()) + "; deploy a directory that has " +
                    "web/public" :
                    "of the build, such as " + path.substring(Bundle.BUILDS.length()) + "; deploy the project"));
            }
        });
    }

    private String release(
        final String name, final Bundle bundle, final OperationProgress progress, final ChangeVersionEncoder release)
    {
        try
        {
            stage(name, bundle.definitions());
            awaitNodes(name, bundle, progress);
            bundle.requireGames(gamesOf(name));
            final byte[] command = bytesOf(release, new byte[0]);
            // A game node may register between the wait and the switch.
            while (!trySend(command))
            {
                awaitNodes(name, bundle, progress);
            }
            return name;
        }
        finally
        {
            if (in("staged").equals(name))
            {
                trySend(bytesOf(message(name, VersionAction.WITHDRAW), new byte[0]));
            }
        }
    }

    private void stage(final String name, final byte[] definitions)
    {
        int offset = 0;
        do
        {
            trySend(bytesOf(message(name, VersionAction.STAGE).partOffset(offset),
                Arrays.copyOfRange(definitions, offset, Math.min(definitions.length, offset + PART_BYTES))));
            offset += PART_BYTES;
        }
        while (offset < definitions.length);
    }

    private void awaitNodes(final String name, final Bundle bundle, final OperationProgress progress)
    {
        final ObjectNode row = Cluster.arguments();
        final boolean isSettled = Await.within(LOAD_MS + enginesWait(bundle).toMillis(), () ->
        {
            try
            {
                find("version=" + name).ifPresent(row::setAll);
            }
            catch (final CodedException duringAnElection)
            {
                return false;
            }
            progress.phase(awaited(row) + " has not loaded " + name + " yet");
            return progress.isCancelled() || hasFailed(row) ||
                row.path("nodes").asInt() > 0 && row.path("loadingNode").asInt() == 0;
        });
        if (!isSettled || progress.isCancelled() || hasFailed(row))
        {
            throw ErrorCode.VERSION_NOT_LOADED.exception(awaited(row) + ": " + (hasFailed(row) ?
                row.path("failure").asText().replaceFirst("^M\\d+ ", "") : "it has not loaded " + name + " in time"));
        }
    }

    /** Each node must also fetch the builds, and start a server. The masters give up after ten minutes. */
    private static Duration enginesWait(final Bundle bundle)
    {
        return Duration.ofMinutes(bundle.hasEngineServers() ? 7 : 0);
    }

    private static boolean hasFailed(final ObjectNode row)
    {
        return row.path("failedNode").asInt() != 0;
    }

    private String awaited(final ObjectNode row)
    {
        final int id = row.path(hasFailed(row) ? "failedNode" : "loadingNode").asInt();
        return processes.get().nodes(ProcessKind.GAME).stream().filter((node) -> node.spec().nodeId() == id)
            .map(LocalNode::name).findFirst().orElse(id == 0 ? "a game node" : "node " + id);
    }

    /** Returns the games of a version, and then those that the nodes have without any deployment. */
    private List<ObjectNode> gamesOf(final String name)
    {
        final List<ObjectNode> games = new ArrayList<>(records().all("games", "version=" + name));
        records().all("versions", "state=jar")
            .forEach((jar) -> games.addAll(records().all("games", "version=" + jar.path("version").asText())));
        final LocalCluster all = processes.get();
        all.nodes(ProcessKind.GAME).stream().flatMap((node) -> all.status(node).stream())
            .flatMap((status) -> Stream.of(status.text(NodeStatus.GAME_SEATS).split(",")))
            .filter((offer) -> offer.contains("=")).map((offer) -> offer.split("=|-(?=\\d+$)"))
            .forEach((offer) -> games.add(
            Cluster.arguments().put("game", offer[0]).put("seatsMin", offer[1]).put("seatsMax", offer[2])));
        return games;
    }

    /** Withdraws the trial, or else the current version. @param expected that version, or empty for any. */
    OperationPlan rollBack(final String expected, final boolean isForced, final String reason)
    {
        prepare();
        final String trial = in("trial");
        final String name = trial.isEmpty() ? in("current") : trial;
        if (name.isEmpty() || !expected.isEmpty() && !expected.equals(name))
        {
            throw ErrorCode.VERSION_REFUSED.exception(
                name.isEmpty() ? "no version is deployed" : "a rollback would withdraw " + name + ", not " + expected);
        }
        return new OperationPlan(OperationRequest.of(OperationKind.ROLLBACK, OperationTarget.CLUSTER, reason)
            .withTimeout(TIMEOUT).withParameters("target=" + name + auditOf(isForced)), (operation, progress) ->
            {
                trySend(bytesOf(message(name, VersionAction.WITHDRAW), new byte[0]));
                final String current = in("current");
                return name + " is withdrawn; " +
                    (current.isEmpty() ? "the game nodes run their own jars." : current + " is current.");
            }, false, Stream.concat(review().ofRollback().require(isForced).stream(),
            VersionParts.ofRollback(list(), cluster.versions()::fetch).stream()).toList());
    }

    private static String auditOf(final boolean isForced)
    {
        return isForced ? " force=true" : "";
    }

    private static ChangeVersionEncoder message(final String name, final VersionAction action)
    {
        return new ChangeVersionEncoder().wrapAndApplyHeader(new ExpandableArrayBuffer(), 0, new MessageHeaderEncoder())
            .version(Keyword.of(name)).action(action);
    }

    private static byte[] bytesOf(final ChangeVersionEncoder message, final byte[] part)
    {
        final int length = message.putPart(part, 0, part.length).limit();
        return Arrays.copyOf(message.buffer().byteArray(), length);
    }

    /** Each command can be repeated. Returns false for VERSION_NOT_LOADED, and throws for other refusals. */
    private boolean trySend(final byte[] command)
    {
        final AtomicReference<String> reply = new AtomicReference<>();
        if (!Await.within(LEADER_MS, () -> cluster.nodes(ProcessKind.MASTER).stream()
            .flatMap((master) -> cluster.command(master, "/versions", command).stream()).peek(reply::set)
            .findFirst().isPresent()))
        {
            throw ErrorCode.RESULT_UNKNOWN.exception("no master has confirmed the change; see ./muster versions");
        }
        final String[] words = (reply.get() + " ").split(" ", 2);
        final RefusalCode code = RefusalCode.valueOf(words[0]);
        if (code != RefusalCode.NONE && code != RefusalCode.VERSION_NOT_LOADED)
        {
            throw refusalOf(code, words[1].strip());
        }
        return code == RefusalCode.NONE;
    }

    private static CodedException refusalOf(final RefusalCode code, final String subject)
    {
        return code == RefusalCode.PAYLOAD_TOO_LARGE ?
            ErrorCode.VERSION_TOO_LARGE.exception("the queues and the areas have more than 256 KiB") :
            ErrorCode.VERSION_REFUSED.exception(code + ": " + switch (code)
            {
                case VERSION_UNKNOWN -> "there is no earlier version to go back to";
                case VERSION_CONFLICT -> "the current version has changed meanwhile";
                case VERSIONS_FULL -> "too many old versions still have instances";
                case GAME_TYPE_UNKNOWN -> "no game node takes one of the games; see game.types";
                case LEADERBOARD_CONFLICT -> Bundle.conflictOf(subject);
                default -> subject.isEmpty() ? "a game's declarations do not fit" : subject + " does not fit";
            });
    }
}
