package io.muster.game.version;

import io.muster.codecs.BooleanType;
import io.muster.codecs.DescribeVersionEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.ReportFitEncoder;
import io.muster.codecs.VersionListedDecoder;
import io.muster.codecs.VersionLoadedEncoder;
import io.muster.codecs.VersionState;
import io.muster.game.GameType;
import io.muster.game.crash.CrashCommands;
import io.muster.game.engine.EngineType;
import io.muster.game.typed.TypedGameType;
import io.muster.game.typed.wire.GameShape;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.agrona.ExpandableArrayBuffer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Loads the versions that the master lists, and reports them and the node's own jars. The game agent owns it. */
public final class VersionReports
{
    private static final int PART_BYTES = 960;
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    /** A file may still be on its way to the masters. After so many attempts the failure is reported. */
    private static final int SILENT_ATTEMPTS = 5;

    /** Later attempts wait so many times longer. */
    private static final int SLOWDOWN = 5;
    private static final Set<VersionState> UPCOMING =
        EnumSet.of(VersionState.STAGED, VersionState.TRIAL, VersionState.CURRENT);

    private final Map<Long, VersionState> listed = new LinkedHashMap<>();
    private final Set<Long> undescribed = new HashSet<>();

    /** For each version that this incarnation has reported as loaded, true if it was an own jar then. */
    private final Map<Long, Boolean> reported = new HashMap<>();

    private final Set<Long> published = new HashSet<>();
    private final List<Transfer> transfers = new ArrayList<>();
    private final Queue<byte[]> commands = new ArrayDeque<>();
    private final VersionLibrary library;
    private final VersionSource source;
    private final boolean takesAllGames;
    private final Consumer<CodedException> onFailure;
    private boolean isLinkUp;
    private List<LoadedVersion> serving;
    private List<GameType> upcoming = List.of();
    private boolean servesCurrent;
    private boolean isServingDue;
    private int ownChanges;
    private volatile List<GameType> deployed = List.of();
    private volatile boolean isLoading;

    /** The load of a listed version, or the publication of an own jar. */
    private static final class Transfer
    {
        long name;
        boolean isLoad;
        int attempts;
        long dueNs;

        /** Null until the next attempt. */
        CompletableFuture<LoadedVersion> result;
    }

    /**
     * @param takesAllGames false if the node runs only the games of its registration.
     * @param onFailure     receives the reason for which a version is not loaded, or not stored.
     */
    public VersionReports(
        final VersionLibrary library,
        final VersionSource source,
        final boolean takesAllGames,
        final Consumer<CodedException> onFailure)
    {
        this.library = library;
        this.source = source;
        this.takesAllGames = takesAllGames;
        this.onFailure = onFailure;
    }

    /** Returns the games of the trial and of the current version that this node runs. Thread-safe. */
    public List<GameType> deployed()
    {
        return deployed;
    }

    /** True while the node lacks the current version, and has not given up. Thread-safe. */
    public boolean isLoading()
    {
        return isLoading;
    }

    /**
     * Returns the versions whose services this node runs: the current version, or without one the node's own jars. It
     * is null before the registration and while the current version is not loaded, and a new list after each change.
     */
    public List<LoadedVersion> serving()
    {
        return serving;
    }

    /** Returns the games that get new instances now or after a deployment. It is a new list after each change. */
    public List<GameType> upcoming()
    {
        return upcoming;
    }

    /** True if {@link #serving} is the current version. */
    public boolean servesCurrent()
    {
        return servesCurrent;
    }

    public void linkUp()
    {
        isLinkUp = true;
        isServingDue = true;
    }

    /** Forgets all that the master knew of this incarnation. */
    public void linkDown()
    {
        isLinkUp = false;
        ownChanges = 0;
        listed.clear();
        reported.clear();
        published.clear();
        commands.clear();
    }

    public void on(final VersionListedDecoder event)
    {
        final long name = event.version();
        if (event.state() == VersionState.GONE)
        {
            Stream.of(listed.keySet(), undescribed, reported.keySet(), published).forEach((it) -> it.remove(name));
            library.drop(name);
            ownChanges = 0;
        }
        else
        {
            listed.put(name, event.state());
            library.list(name);
            if (event.isDescribed() != BooleanType.TRUE)
            {
                undescribed.add(name);
            }
            if (library.get(name) == null)
            {
                begin(name, true);
            }
            else if (!reported.containsKey(name) || undescribed.contains(name))
            {
                report(library.get(name));
            }
        }
        updateStatus();
    }

    private void begin(final long name, final boolean isLoad)
    {
        if (transfers.stream().noneMatch((it) -> it.name == name && it.isLoad == isLoad))
        {
            final Transfer transfer = new Transfer();
            transfer.name = name;
            transfer.isLoad = isLoad;
            transfers.add(transfer);
        }
    }

    /** Advances the transfers, and notices a replaced jar. Allocates nothing while all is loaded. */
    public void poll(final long nowNs)
    {
        if (isLinkUp && ownChanges != library.changes())
        {
            ownChanges = library.changes();
            reportOwn();
            updateServing();
        }
        if (isServingDue)
        {
            isServingDue = false;
            updateServing();
        }
        for (int i = transfers.size() - 1; i >= 0; i--)
        {
            if (isOver(transfers.get(i), nowNs))
            {
                transfers.remove(i);
                updateStatus();
            }
        }
    }

    /** The new jar comes first, so that each game always has a version. */
    private void reportOwn()
    {
        final List<LoadedVersion> all = library.all();
        for (final LoadedVersion version : all)
        {
            if (library.isOwn(version) && !reported.getOrDefault(version.name, false))
            {
                report(version);
            }
            if (library.isOwn(version) && published.add(version.name))
            {
                begin(version.name, false);
            }
        }
        all.stream().filter((it) -> !library.isOwn(it) && reported.getOrDefault(it.name, false)).forEach(this::report);
    }

    private boolean isOver(final Transfer transfer, final long nowNs)
    {
        if (transfer.result == null && (transfer.attempts == 0 || nowNs - transfer.dueNs >= 0))
        {
            final LoadedVersion version = library.get(transfer.name);
            if (transfer.isLoad ? !listed.containsKey(transfer.name) : version == null)
            {
                return true;
            }
            transfer.result = !transfer.isLoad ? source.publish(version) :
                listed.get(transfer.name) != VersionState.STAGED ? source.load(transfer.name) :
                source.load(transfer.name).thenCompose(source::tryOut);
        }
        if (transfer.result == null || !transfer.result.isDone())
        {
            return false;
        }
        try
        {
            onDone(transfer, transfer.result.join());
            return true;
        }
        catch (final CompletionException ex)
        {
            return onFailed(transfer, ex.getCause() instanceof CodedException coded ? coded :
                ErrorCode.GAME_JAR_UNUSABLE.exception("the jar cannot be used: " + ex.getCause(), ex), nowNs);
        }
    }

    private void onDone(final Transfer transfer, final LoadedVersion version)
    {
        if (transfer.isLoad && listed.containsKey(transfer.name))
        {
            report(library.add(version));
        }
        else if (transfer.isLoad)
        {
            version.release();
        }
    }

    /** Returns true if there is no further attempt. */
    private boolean onFailed(final Transfer transfer, final CodedException failure, final long nowNs)
    {
        final boolean mayPass = failure.error() == ErrorCode.VERSION_NOT_STORED;
        transfer.result = null;
        transfer.dueNs = nowNs + (++transfer.attempts < SILENT_ATTEMPTS ? RETRY_NS : SLOWDOWN * RETRY_NS);
        if (!mayPass || transfer.attempts == SILENT_ATTEMPTS)
        {
            final String sentence = failure.getMessage().substring(failure.error().code().length() + 1);
            onFailure.accept(failure.error().exception("version " + Keyword.text(transfer.name) + ": " + sentence));
            if (transfer.isLoad && listed.containsKey(transfer.name))
            {
                sendLoaded(transfer.name, false, sentence);
            }
            updateStatus();
        }
        return !mayPass;
    }

    private void report(final LoadedVersion version)
    {
        if (undescribed.remove(version.name))
        {
            describe(version);
        }
        if (!reported.containsKey(version.name))
        {
            library.all().forEach((other) -> reportFits(version, other));
        }
        reported.put(version.name, library.isOwn(version));
        sendLoaded(version.name, library.isOwn(version), "");
    }

    private void describe(final LoadedVersion version)
    {
        final byte[] all = Declarations.of(version.types);
        for (int at = 0; at < all.length; at += PART_BYTES)
        {
            final DescribeVersionEncoder message = new DescribeVersionEncoder()
                .wrapAndApplyHeader(new ExpandableArrayBuffer(), 0, new MessageHeaderEncoder()).version(version.name)
                .isLast(at + PART_BYTES >= all.length ? BooleanType.TRUE : BooleanType.FALSE)
                .putPart(all, at, Math.min(PART_BYTES, all.length - at));
            commands.add(Declarations.bytesOf(message.buffer(), message.limit()));
        }
    }

    /** So the clients of one version need not compare the types themselves when the other one becomes current. */
    private void reportFits(final LoadedVersion version, final LoadedVersion other)
    {
        for (final GameType type : version.types)
        {
            if (type instanceof TypedGameType<?, ?> one &&
                other.typeOf(type.name()) instanceof TypedGameType<?, ?> two &&
                !one.shape().text().equals(two.shape().text()))
            {
                reportFit(one.shape(), two.shape());
                reportFit(two.shape(), one.shape());
            }
        }
    }

    private void reportFit(final GameShape client, final GameShape game)
    {
        if (client.mismatch(game) == null)
        {
            final ReportFitEncoder message = new ReportFitEncoder()
                .wrapAndApplyHeader(new ExpandableArrayBuffer(), 0, new MessageHeaderEncoder())
                .clientTypes(client.hash()).gameTypes(game.hash());
            commands.add(Declarations.bytesOf(message.buffer(), message.limit()));
        }
    }

    private void sendLoaded(final long name, final boolean isOwn, final String failure)
    {
        final VersionLoadedEncoder message = new VersionLoadedEncoder()
            .wrapAndApplyHeader(new ExpandableArrayBuffer(), 0, new MessageHeaderEncoder()).version(name)
            .isOwn(isOwn ? BooleanType.TRUE : BooleanType.FALSE)
            .takesAllGames(takesAllGames ? BooleanType.TRUE : BooleanType.FALSE)
            .failure(CrashCommands.lineOf(failure));
        commands.add(Declarations.bytesOf(message.buffer(), message.limit()));
    }

    private void updateServing()
    {
        final Long current = listed.keySet().stream().filter((it) -> listed.get(it) == VersionState.CURRENT).findFirst()
            .orElse(null);
        servesCurrent = current != null;
        upcoming = library.all().stream()
            .flatMap((it) -> it.types.stream().filter((type) -> UPCOMING.contains(listed.get(it.name)) ||
            current == null && library.isOwn(it) && !(type instanceof EngineType engine && engine.needsDeployment())))
            .filter((type) -> takesAllGames || library.isRegistered(type.name())).toList();
        serving = current == null ? library.own() : library.get(current) == null ? null : List.of(library.get(current));
    }

    private void updateStatus()
    {
        updateServing();
        isLoading = transfers.stream().anyMatch((it) -> it.isLoad && it.attempts < SILENT_ATTEMPTS &&
            listed.get(it.name) == VersionState.CURRENT);
        deployed = Stream.of(VersionState.TRIAL, VersionState.CURRENT)
            .flatMap((state) -> library.all().stream().filter((it) -> listed.get(it.name) == state))
            .flatMap((version) -> version.types.stream())
            .filter((type) -> takesAllGames || library.isRegistered(type.name())).toList();
    }

    /** Returns the reports that are not sent yet. The caller removes each one that the link has taken. */
    public Queue<byte[]> commands()
    {
        return commands;
    }
}
