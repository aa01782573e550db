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
import io.muster.node.error.ErrorCode;
import io.muster.node.version.VersionFile;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        CallReplay last = null;
        long lastNs = Long.MIN_VALUE;
        for (final Path capture : captures)
        {
            try (CaptureReader reader = new CaptureReader(capture, true))
            {
                for (CallInput input = null; reader.next();)
                {
                    if (reader.direction() != CaptureWay.CALL || reader.captured().peer() != callId)
                    {
                        continue;
                    }
                    if (FrameSchema.templateId(reader.buffer(), reader.offset()) == RunCallDecoder.TEMPLATE_ID)
                    {
                        input = CallMessages.inputOf(
                            new RunCallDecoder().wrapAndApplyHeader(reader.buffer(), reader.offset(), header));
                    }
                    else if (input != null && reader.captured().timeNs() >= lastNs)
                    {
                        final CallRanDecoder ran =
                            new CallRanDecoder().wrapAndApplyHeader(reader.buffer(), reader.offset(), header);
                        last = new CallReplay(capture, ran.version(), input, resultOf(ran));
                        lastNs = reader.captured().timeNs();
                    }
                }
            }
        }
        if (last == null)
        {
            throw ErrorCode.CALL_NOT_CAPTURED.exception("there is no call " + callId + " in " + captures);
        }
        return last;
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
        return new CallResult(code, message.text(), effects, null);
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
