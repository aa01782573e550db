package io.muster.world.service;

import io.muster.codecs.EffectKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.Trigger;
import io.muster.codecs.match.TextHash;
import io.muster.codecs.world.Owners;
import io.muster.codecs.world.StoreLimits;
import io.muster.world.store.Change;
import io.muster.world.store.Document;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the key of the random numbers of one call, so that a refusal by Muster gives no new draw.
 * <p>
 * A player can often arrange that only a miss is refused. So the key of a refused run is kept until it is applied, and
 * the next call with the same arguments gets it. That alone would let a player vary an argument that does not matter.
 * One key for the whole method would let a player use up the miss on a cheap pack. So a call with other arguments first
 * runs with each kept key, and takes a key only if the outcome is the one that was refused. Thus each outcome is
 * applied once, or stays. A player with many arguments of different outcomes meets a limit for each hour.
 * <p>
 * A price may also be in a document, or follow from one. Then a cheap pack can still use up a miss. So a draw that is
 * applied at a price that may differ goes on counting for the limit.
 */
final class Draws
{
    /** Kept draws of one account and method. A further draw replaces the oldest one. */
    private static final int KEPT_MAX = 64;

    /** The newest draws, which a call with other arguments tries. */
    private static final int TRIED_MAX = 8;

    /**
     * A player gets no new draw while so many draws of the last hour are kept. Honest players often try what they
     * cannot pay, so for BALANCE_TOO_LOW the limit is {@link #KEPT_MAX}.
     */
    private static final int RECENT_MAX = 8;
    private static final long RECENT_MS = TimeUnit.HOURS.toMillis(1);

    /** A draw may be impossible for good, such as that of a claimed key. It is kept only while it is recent. */
    private static final Set<RefusalCode> OF_OTHERS = Set.of(RefusalCode.KEY_CLAIMED, RefusalCode.OFFER_UNKNOWN,
        RefusalCode.RECEIVER_UNKNOWN, RefusalCode.RECEIVER_BANNED, RefusalCode.RECEIVER_FULL);

    /** The name of the read with which a run marks its first use of random numbers. */
    private static final String DRAW = "random";

    private final Deque<Kept> untried = new ArrayDeque<>();
    private final Request request;
    private final byte[] newKey;
    private final long nowMs;
    private final boolean isKeeping;

    /** The newest first. */
    private List<Kept> kept = List.of();
    private Document document;

    /** The last run if it has drawn, and its kept draw if it had one. */
    private Run drawn;
    private Kept used;
    private boolean isUnseated;

    /** @param key null for a draw that is applied, and only counts for the limit. */
    private record Kept(byte[] key, long arguments, long outcome, RefusalCode code, long timeMs)
    {
    }

    /** A timer or a hook brings its own key. The account 0 is shared, so one failure must not hold up its calls. */
    Draws(final ServiceParts parts, final Request request)
    {
        this.request = request;
        nowMs = parts.nowMs();
        newKey = request.question() != null ? parts.keys.of(request.owner(), request.receipt()) :
            Objects.requireNonNullElseGet(request.key(), () -> RunInput.newKey(parts.environment.secrets()));
        isKeeping = Catalog.Method.isCallable(request.trigger()) && Owners.isAccount(request.owner());
    }

    /** Begins the choice, after each read of the account. */
    void load(final Books books, final String method)
    {
        document = books.get("draws " + TextHash.of(method));
        kept = List.of();
        untried.clear();
        if (!isKeeping || document.version() == StoreLimits.ABSENT)
        {
            return;
        }
        kept = Stream.of(Task.read(document.contents(), Kept[].class))
            .filter((it) -> isRecent(it) || it.key != null && !OF_OTHERS.contains(it.code)).toList();
        kept.stream().filter((it) -> it.key != null && hasArguments(it)).forEach(untried::add);
        kept.stream().filter((it) -> it.key != null && !hasArguments(it)).limit(TRIED_MAX).forEach(untried::add);
    }

    private boolean isRecent(final Kept draw)
    {
        return nowMs - draw.timeMs < RECENT_MS;
    }

    private boolean hasArguments(final Kept draw)
    {
        return draw.arguments == request.digest();
    }

    byte[] key()
    {
        return untried.isEmpty() ? newKey : untried.peek().key;
    }

    /** Notes each run, also one that wants more of the account. */
    void onRan(final Run run)
    {
        drawn = isKeeping && run.hasDrawn() && run.code() != RefusalCode.CALL_DECLINED ? run : null;
        used = untried.peek();
    }

    /**
     * Moves to the next key if a whole run does not count. A kept draw that the author refuses stays, and blocks
     * nothing.
     */
    boolean skips(final Run run)
    {
        return used != null && (run.code() == RefusalCode.CALL_DECLINED || drawn != null &&
            run.code() == RefusalCode.NONE && !hasArguments(used) && used.outcome != outcomeOf(run)) &&
            untried.remove(used);
    }

    /** Names of documents, their contents and receivers are left out, since arguments often pass into them. */
    private static long outcomeOf(final Run run)
    {
        return TextHash.of(run.code() + run.effects().stream().map((it) -> switch (it.kind())
        {
            case READ, READ_BALANCE -> "";
            case ADD, TRANSFER -> it.name() + " " + it.amount() + ",";
            default -> it.kind() + " " + it.collection() + ",";
        }).sorted().collect(Collectors.joining()));
    }

    /** Without a seat no draw is refused for a seat, so such refusals must not lock a player out of the menu. */
    void setUnseated(final boolean isUnseated)
    {
        this.isUnseated = isUnseated;
    }

    /** Returns the refusal of the newest kept draw if the last run has made a new draw beyond the limit, else NONE. */
    RefusalCode limit()
    {
        if (drawn == null || used != null || request.trigger() != Trigger.PLAYER)
        {
            return RefusalCode.NONE;
        }
        final int weight = kept.stream().filter(this::isRecent)
            .mapToInt((it) -> it.code == RefusalCode.BALANCE_TOO_LOW ||
            isUnseated && it.code == RefusalCode.DOCUMENT_IN_PLAY ? 1 : KEPT_MAX / RECENT_MAX).sum();
        return weight >= KEPT_MAX ? kept.get(0).code : RefusalCode.NONE;
    }

    /** Returns the changes for the end of the call. They conflict if another node has changed the draws. */
    List<Change> changesFor(final RefusalCode code)
    {
        final boolean isChange = code == RefusalCode.NONE ? used != null : used == null;
        if (drawn == null || !isChange || limit() != RefusalCode.NONE ||
            code == RefusalCode.BALANCE_TOO_LOW && paysBeforeDrawing(drawn))
        {
            return List.of();
        }
        final List<Kept> next = used != null ?
            kept.stream().flatMap((it) -> it == used ? remainsOfUsed() : Stream.of(it)).toList() :
            Stream.concat(Stream.of(new Kept(newKey, request.digest(), outcomeOf(drawn), code, nowMs)), kept.stream())
            .limit(KEPT_MAX).toList();
        return List.of(next.isEmpty() ? Books.delete(document) :
            Change.put(StoreLimits.SERVICES, document.name(), document.version(), Task.bytesOf(next)));
    }

    /**
     * The store applies changes in their order, so a price that precedes the draw is refused for every draw alike. Such
     * a refusal selects nothing, and must not use up the limit of a player who is only short of coins. An offer is no
     * such price, because the method may withdraw it after the draw.
     */
    private static boolean paysBeforeDrawing(final Run run)
    {
        final List<Run.Effect> fromDraw = run.effects().stream()
            .dropWhile((it) -> it.kind() != EffectKind.READ || !it.name().equals(DRAW)).toList();
        return !fromDraw.isEmpty() && run.all(EffectKind.OFFER).isEmpty() && fromDraw.stream().noneMatch((it) ->
            it.kind() == EffectKind.TRANSFER || it.kind() == EffectKind.ACCEPT ||
            it.kind() == EffectKind.ADD && it.amount() < 0);
    }

    private Stream<Kept> remainsOfUsed()
    {
        final boolean mayBeCheaper = hasArguments(used) ? used.outcome != outcomeOf(drawn) :
            !drawn.all(EffectKind.PUT).isEmpty() &&
            drawn.all(EffectKind.ADD).stream().allMatch((it) -> it.amount() > 0);
        return mayBeCheaper ? Stream.of(new Kept(null, 0, 0, used.code, used.timeMs)) : Stream.empty();
    }
}
