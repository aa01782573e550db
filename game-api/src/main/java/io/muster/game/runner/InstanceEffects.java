package io.muster.game.runner;

import io.muster.game.GameParameters;
import io.muster.game.NewInstance;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;

/** Writes and reads the effect {@link CallEffect.Verb#CREATE}. */
public final class InstanceEffects
{
    private InstanceEffects()
    {
    }

    /** @param ifFailed a record and its JSON, with a space between them. */
    static CallEffect of(final NewInstance instance, final boolean isForParty, final String ifFailed)
    {
        final byte[] bytes = new byte[instance.parameters().bytes().capacity()];
        instance.parameters().bytes().getBytes(0, bytes);
        final String[] recordAndValue = ifFailed.split(" ", 2);
        final String contents = String.join(" ", recordAndValue[0], Json.print(instance.parameters().attributes()),
            Base64.getEncoder().encodeToString(bytes), recordAndValue[1]);
        return new CallEffect(CallEffect.Verb.CREATE, "", instance.gameType(), 0, isForParty ? 1 : 0,
            contents.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the instance that an effect creates. */
    public static NewInstance instanceOf(final CallEffect effect)
    {
        final String[] parts = effect.text().split(" ", 4);
        final UnsafeBuffer bytes = new UnsafeBuffer(Base64.getDecoder().decode(parts[2]));
        GameParameters parameters = GameParameters.NONE.withBytes(bytes, 0, bytes.capacity());
        for (final Map.Entry<String, Object> it : JsonValues.membersOf(Json.parse("attributes", parts[1])).entrySet())
        {
            parameters = it.getValue() instanceof final String word ?
                parameters.with(it.getKey(), word) : parameters.with(it.getKey(), (Long)it.getValue());
        }
        return new NewInstance(effect.name(), parameters);
    }

    /** Returns the send that follows if the player does not get its seat. */
    public static CallEffect failureOf(final CallEffect effect, final long accountId)
    {
        final String[] parts = effect.text().split(" ", 4);
        return new CallEffect(
            CallEffect.Verb.SEND, "", "", accountId, 0, (parts[0] + " " + parts[3]).getBytes(StandardCharsets.UTF_8));
    }
}
