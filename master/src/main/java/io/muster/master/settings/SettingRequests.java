package io.muster.master.settings;

import io.muster.codecs.ChangeSettingsEncoder;
import io.muster.codecs.ClusterSetting;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RaiseFeatureLevelEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SettingsChangedDecoder;
import io.muster.codecs.frame.Flow;
import io.muster.master.engine.settings.ClusterSettings;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.operator.LogClient;
import io.muster.node.error.CodedException;
import io.muster.node.status.HttpPageServer.PageReply;
import io.muster.node.status.HttpPageServer.PageRequest;
import io.muster.node.time.RunClock;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiPredicate;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/**
 * Changes settings of the cluster, and its feature level, at the request of operators on a master's status page. Its
 * threads call this class.
 * <p>
 * Each method returns 200 and the code of the leader's reply: {@code NONE}, or the reason why nothing changed; or the
 * sentence of an invalid value or of too little memory, which begins with its error code. 503 if the leader did not
 * reply. Then the change may be in the log nevertheless, and can be repeated.
 */
public final class SettingRequests
{
    private static final Flow RECEIVED = Flow.of("master>master");
    private static final PageReply STALE = PageReply.of(200, RefusalCode.SETTINGS_STALE + "\n");
    private static final long CATCH_UP_MAX_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final LogClient log;
    private final Supplier<SettingsInForce> inForce;
    private final ObjIntConsumer<EngineSettings> memory;
    private final BiPredicate<EngineSettings, EngineSettings> grows;

    /**
     * @param log     sends the requests to the leader.
     * @param inForce returns the present settings, or null before the log has any.
     * @param memory  throws a CodedException if this replica lacks the memory for settings at a feature level.
     * @param grows   true if the second settings may take more memory than the first.
     */
    public SettingRequests(
        final LogClient log,
        final Supplier<SettingsInForce> inForce,
        final ObjIntConsumer<EngineSettings> memory,
        final BiPredicate<EngineSettings, EngineSettings> grows)
    {
        this.grows = grows;
        this.memory = memory;
        this.log = log;
        this.inForce = inForce;
    }

    /**
     * Changes limits or timeouts. The parameters are names and values as in a settings file.
     * <p>
     * This replica may not have applied the latest change yet. So a request goes to the leader even if it seems to
     * change nothing, and is made again from newer settings if the leader finds it stale.
     */
    public PageReply change(final PageRequest request)
    {
        final long deadlineNs = RunClock.INSTANCE.nanoTime() + CATCH_UP_MAX_NS;
        while (true)
        {
            final SettingsInForce seen = inForce.get();
            final PageReply reply = change(request, seen, true);
            if (!Arrays.equals(reply.body(), STALE.body()) || !awaitNewer(seen, deadlineNs))
            {
                return reply;
            }
        }
    }

    private boolean awaitNewer(final SettingsInForce seen, final long deadlineNs)
    {
        while (inForce.get() == seen && RunClock.INSTANCE.nanoTime() - deadlineNs < 0)
        {
            LockSupport.parkNanos(POLL_NS);
        }
        return RunClock.INSTANCE.nanoTime() - deadlineNs < 0;
    }

    /** Checks a request for {@link #change}, above all against the memory of this replica. Changes nothing. */
    public PageReply check(final PageRequest request)
    {
        return change(request, inForce.get(), false);
    }

    private PageReply change(final PageRequest request, final SettingsInForce present, final boolean isSent)
    {
        if (present == null)
        {
            return PageReply.of(503, "the log has no settings yet; retry\n");
        }
        final EngineSettings changed;
        try
        {
            changed = EngineSettingsParser.replace(present.values(), request.parameters());
        }
        catch (final CodedException invalid)
        {
            return PageReply.of(200, invalid.getMessage() + "\n");
        }
        final long[] before = ClusterSettings.valuesOf(present.values(), 0, 0);
        final long[] after = ClusterSettings.valuesOf(changed, 0, 0);
        final int[] numbers = IntStream.range(0, after.length).filter((i) -> before[i] != after[i]).toArray();
        final Optional<PageReply> shortage =
            grows.test(present.values(), changed) ? shortageOf(changed, present.featureLevel()) : Optional.empty();
        if (shortage.isPresent())
        {
            return shortage.get();
        }
        final ExpandableArrayBuffer message = new ExpandableArrayBuffer();
        final ChangeSettingsEncoder encoder =
            new ChangeSettingsEncoder().wrapAndApplyHeader(message, 0, new MessageHeaderEncoder());
        final ChangeSettingsEncoder.SettingsEncoder group =
            encoder.changesSeen(present.changes()).settingsCount(numbers.length);
        for (final int number : numbers)
        {
            group.next().value(after[number]).setting(ClusterSetting.get((short)number));
        }
        return isSent ? send(message, encoder.encodedLength()) : PageReply.of(200, RefusalCode.NONE + "\n");
    }

    /** Checks that this replica has the memory for a feature level. The parameter is {@code level}. Changes nothing. */
    public PageReply checkMemory(final PageRequest request)
    {
        return refusalOfLevel(request).orElse(PageReply.of(200, RefusalCode.NONE + "\n"));
    }

    /** Raises the feature level. The parameter is {@code level}. */
    public PageReply raiseFeatureLevel(final PageRequest request)
    {
        return refusalOfLevel(request).orElseGet(() ->
        {
            final ExpandableArrayBuffer message = new ExpandableArrayBuffer();
            return send(message, new RaiseFeatureLevelEncoder()
                .wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
                .featureLevel(Integer.parseInt(request.parameters().get("level"))).encodedLength());
        });
    }

    private Optional<PageReply> refusalOfLevel(final PageRequest request)
    {
        final String level = request.parameters().getOrDefault("level", "");
        if (!level.matches("[1-9][0-9]{0,3}"))
        {
            return Optional.of(PageReply.of(400, "level must be a number from 1 to 9999\n"));
        }
        if (Integer.parseInt(level) > FeatureLevel.NEWEST)
        {
            // In the log, the entry would stop this replica for good.
            return Optional.of(PageReply.of(200, RefusalCode.BUILD_TOO_OLD + "\n"));
        }
        final SettingsInForce present = inForce.get();
        if (present == null)
        {
            return Optional.of(PageReply.of(503, "the log has no settings yet; retry\n"));
        }
        return shortageOf(present.values(), Integer.parseInt(level));
    }

    private Optional<PageReply> shortageOf(final EngineSettings values, final int featureLevel)
    {
        try
        {
            memory.accept(values, featureLevel);
            return Optional.empty();
        }
        catch (final CodedException shortage)
        {
            return Optional.of(PageReply.of(200, shortage.getMessage() + "\n"));
        }
    }

    private PageReply send(final DirectBuffer message, final int encodedLength)
    {
        final RefusalCode reply = exchange(log, message, MessageHeaderEncoder.ENCODED_LENGTH + encodedLength);
        return reply == null ?
            PageReply.of(503, "no reply from the leader; retry, which is harmless\n") : PageReply.of(200, reply + "\n");
    }

    /** Sends a change of the settings or of the feature level. Returns the leader's reply, or null without one. */
    static RefusalCode exchange(final LogClient log, final DirectBuffer message, final int messageLength)
    {
        final AtomicReference<RefusalCode> reply = new AtomicReference<>();
        log.send(message, messageLength, (session, timestamp, buffer, offset, length, header) ->
            reply.compareAndSet(null, codeOf(buffer, offset, length)), () -> reply.get() != null);
        return reply.get();
    }

    /** Returns null for any other message. */
    private static RefusalCode codeOf(final DirectBuffer buffer, final int offset, final int length)
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        return FRAMES.check(RECEIVED, buffer, offset, length) == RefusalCode.NONE &&
            header.wrap(buffer, offset).templateId() == SettingsChangedDecoder.TEMPLATE_ID ?
            new SettingsChangedDecoder().wrapAndApplyHeader(buffer, offset, header).code() : null;
    }
}
