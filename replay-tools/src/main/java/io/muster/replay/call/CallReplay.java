package io.muster.replay.call;

import io.muster.codecs.CallRanDecoder;
import io.muster.codecs.CaptureWay;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RunCallDecoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.game.call.CallMessages;
import io.muster.game.runner.CallEffect;
import io.muster.game.runner.CallInput;
import io.muster.game.runner.CallResult;
import io.muster.game.runner.ServiceSet;
import io.muster.node.capture.CaptureReader;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.play.LongPackets;
import io.muster.node.version.VersionFile;
import org.agrona.DirectBuffer;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/**
 * A call of a service as a game node has captured it. A test runs it in the debugger, with the classes of its project:
 * <pre>
 *   CallReplay.of(List.of(Path.of("data/game-1")), 4711).run(ServiceSet.of(Shop.class));
 * </pre>
 *
 * @param version the name of the version that has run, as a keyword.
 * @param live    the result of the last run; earlier runs have met a conflict.
 */
public record CallReplay(Path capture, long version, CallInput input, CallResult live)
{
    /** @throws CodedException CALL_NOT_CAPTURED. */
    public static CallReplay of(final List<Path> captures, final long callId)
    {
        final TreeMap<Long, CallReplay> byTime = new TreeMap<>();
        captures.forEach((it) -> read(it, new CaptureReader(it, true), (id) -> id == callId, byTime::put));
        if (byTime.isEmpty())
        {
            throw ErrorCode.CALL_NOT_CAPTURED.exception("there is no call " + callId + " in " + captures);
        }
        return byTime.lastEntry().getValue();
    }

    /**
     * Returns the newest calls of each method, the newest first.
     *
     * @param timeNs after which no older files are read.
     */
    public static List<CallReplay> newest(final List<Path> captures, final int callsMax, final long timeNs)
    {
        final long endNs = System.nanoTime() + timeNs;
        final Comparator<CallReplay> order = Comparator.<CallReplay>comparingLong((it) -> -it.input.nowMs())
            .thenComparingLong((it) -> it.input.id());
        final Map<String, TreeSet<CallReplay>> byMethod = new HashMap<>();
        final BiConsumer<Long, CallReplay> keep = (ranNs, call) ->
        {
            final TreeSet<CallReplay> calls =
                byMethod.computeIfAbsent(call.input.trigger() + call.input.name(), (key) -> new TreeSet<>(order));
            calls.remove(call);
            if (!isIncomplete(call.live) && calls.add(call) && calls.size() > callsMax)
            {
                calls.pollLast();
            }
        };
        for (final Path capture : captures)
        {
            int files = 1;
            do
            {
                files *= 2;
                read(capture, CaptureReader.ofNewest(capture, files), (id) -> true, keep);
            }
            while (files < CaptureReader.fileCount(capture) && System.nanoTime() - endNs < 0);
        }
        return byMethod.values().stream().flatMap(Set::stream).sorted(order).toList();
    }

    /** True if a run has ended because its input lacks something that the method reads. */
    public static boolean isIncomplete(final CallResult result)
    {
        return result.effects().stream().anyMatch((it) -> it.kind() == CallEffect.Verb.WANT);
    }

    /** Passes on each run of some calls with the time of its end, and closes the reader. */
    private static void read(
        final Path capture,
        final CaptureReader reader,
        final LongPredicate isWanted,
        final BiConsumer<Long, CallReplay> receiver)
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        final Map<Long, CallInput> running = new HashMap<>();
        final LongPackets parts = new LongPackets(0, (nodeId, acknowledgement, offset, length) -> {});
        try (reader)
        {
            while (reader.next())
            {
                if (reader.direction() != CaptureWay.CALL || !isWanted.test(reader.captured().peer()))
                {
                    continue;
                }
                final long id = reader.captured().peer();
                final boolean isPart = LongPackets.handles(FrameSchema.templateId(reader.buffer(), reader.offset()));
                final DirectBuffer message = isPart ? parts.receive(reader.buffer(), reader.offset()) : reader.buffer();
                final int start = isPart ? 0 : reader.offset();
                if (message != null && FrameSchema.templateId(message, start) == RunCallDecoder.TEMPLATE_ID)
                {
                    running.put(
                        id, CallMessages.inputOf(new RunCallDecoder().wrapAndApplyHeader(message, start, header)));
                }
                else if (message != null && running.containsKey(id))
                {
                    final CallRanDecoder ran = new CallRanDecoder().wrapAndApplyHeader(message, start, header);
                    receiver.accept(reader.captured().timeNs(),
                        new CallReplay(capture, ran.version(), running.remove(id), resultOf(ran)));
                }
            }
        }
    }

    private static CallResult resultOf(final CallRanDecoder message)
    {
        final String code = message.code().name();
        final List<CallEffect> effects = new ArrayList<>();
        for (final CallRanDecoder.EffectsDecoder it : message.effects())
        {
            final String name = it.name();
            final byte[] contents = new byte[it.contentsLength()];
            it.getContents(contents, 0, contents.length);
            effects.add(new CallEffect(CallEffect.Verb.valueOf(it.kind().name()), Keyword.text(it.collection()), name,
                it.account(), it.amount(), contents));
        }
        final String text = message.text();
        final byte[] longResult = new byte[message.longResultLength()];
        message.getLongResult(longResult, 0, longResult.length);
        return new CallResult(code, text + new String(longResult, StandardCharsets.UTF_8), effects, null);
    }

    /** Returns the file of the version that has run. */
    public Path bundle()
    {
        return capture.resolve(VersionFile.FOLDER).resolve(VersionFile.bundleOf(version).name());
    }

    /** Runs the call on this thread. */
    public CallResult run(final ServiceSet services)
    {
        return services.run(input);
    }

    /** Returns the reads, the effects and the outcome of a run, a line for each. */
    public static List<String> linesOf(final CallResult result)
    {
        final String text = CallMessages.textOf(result);
        return Stream.concat(result.effects().stream().map(CallEffect::toString), Stream.of(
            result.code().equals(CallResult.NONE) ?
                "result " + text : ("refused " + result.code() + " " + text).strip()))
            .toList();
    }
}
