package io.muster.game.call;

import io.muster.codecs.BooleanType;
import io.muster.codecs.CallRanEncoder;
import io.muster.codecs.EffectKind;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.ReasonStringEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RunCallDecoder;
import io.muster.codecs.ServicesOfferedEncoder;
import io.muster.codecs.Trigger;
import io.muster.codecs.ValueStringEncoder;
import io.muster.game.Account;
import io.muster.game.Document;
import io.muster.game.GameRandom;
import io.muster.game.runner.CallInput;
import io.muster.game.runner.CallResult;
import io.muster.game.runner.ServiceMethod;
import io.muster.game.service.Job;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Converts between the messages of calls and the objects of the game API. */
public final class CallMessages
{
    private CallMessages()
    {
    }

    public static CallInput inputOf(final RunCallDecoder message)
    {
        final Map<String, Long> balances = new HashMap<>();
        message.balances().forEach((it) -> balances.put(it.asset(), it.amount()));
        final Set<String> collections = new HashSet<>();
        message.collections().forEach((it) -> collections.add(Keyword.text(it.collection())));
        final List<Document> documents = new ArrayList<>();
        for (final RunCallDecoder.DocumentsDecoder it : message.documents())
        {
            final String name = it.name();
            final UnsafeBuffer contents = new UnsafeBuffer(0, 0);
            it.wrapContents(contents);
            documents.add(new Document(Keyword.text(it.collection()), name, it.version(), contents));
        }
        final String name = message.name();
        final String arguments = message.arguments();
        final byte[] key = new byte[GameRandom.KEY_BYTES];
        message.getKey(key, 0, key.length);
        final Account account = new Account(message.accountId(), balances, documents);
        return new CallInput(message.callId(), message.trigger().name(), name, arguments, message.timeMs(),
            new UnsafeBuffer(key), account, collections,
            message.lacksBalances() == BooleanType.TRUE ? balances.keySet() : null,
            (it) -> Optional.ofNullable(account.document(CallInput.FACTS, CallInput.nameOfFact(it)))
                .map(Document::text).orElse(null),
            Math.max(0, message.resultBytesMax()));
    }

    /** Returns a CallRan. */
    static byte[] encode(
        final int nodeId, final long requestId, final long callId, final long version, final CallResult result)
    {
        final CallRanEncoder message = new CallRanEncoder()
            .wrapAndApplyHeader(new ExpandableArrayBuffer(), 0, new MessageHeaderEncoder())
            .requestId(requestId).callId(callId).version(version).code(RefusalCode.valueOf(result.code()))
            .hasDrawn(result.hasDrawn() ? BooleanType.TRUE : BooleanType.FALSE).nodeId(nodeId);
        final CallRanEncoder.EffectsEncoder effects = message.effectsCount(result.effects().size());
        result.effects().forEach((it) -> effects.next()
            .collection(it.collection().isEmpty() ? Keyword.NONE : Keyword.of(it.collection())).account(it.account())
            .amount(it.amount()).kind(EffectKind.valueOf(it.kind().name())).name(it.name())
            .putContents(it.contents(), 0, it.contents().length));
        final byte[] text = textOf(result).getBytes(StandardCharsets.UTF_8);
        final int shortBytes = text.length <= ValueStringEncoder.lengthMaxValue() ? text.length : 0;
        message.putText(text, 0, shortBytes).putLongResult(text, 0, text.length - shortBytes);
        return Arrays.copyOf(message.buffer().byteArray(), message.limit());
    }

    /** Returns the text of a result as it is sent: the detail of a refusal is cut to its limit. */
    public static String textOf(final CallResult result)
    {
        if (result.code().equals(CallResult.NONE))
        {
            return result.text();
        }
        final ByteBuffer bytes = ByteBuffer.allocate(ReasonStringEncoder.lengthMaxValue());
        StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(result.text()), bytes, true);
        return new String(bytes.array(), 0, bytes.position(), StandardCharsets.UTF_8);
    }

    /** Returns a ServicesOffered. */
    static byte[] encodeOffer(
        final int nodeId, final long version, final boolean isDeployed, final List<ServiceMethod> all)
    {
        final ServicesOfferedEncoder message = new ServicesOfferedEncoder()
            .wrapAndApplyHeader(new ExpandableArrayBuffer(), 0, new MessageHeaderEncoder())
            .version(version).nodeId(nodeId).isDeployed(isDeployed ? BooleanType.TRUE : BooleanType.FALSE);
        final ServicesOfferedEncoder.MethodsEncoder methods = message.methodsCount(all.size());
        for (final ServiceMethod it : all)
        {
            final Job job = it.method().getAnnotation(Job.class);
            methods.next().trigger(Trigger.valueOf(it.trigger())).name(it.name()).label(it.label())
                .schedule(job == null ? "" : job.value()).zone(job == null ? "" : job.zone());
        }
        return Arrays.copyOf(message.buffer().byteArray(), message.limit());
    }
}
