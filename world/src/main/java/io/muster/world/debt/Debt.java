package io.muster.world.debt;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.RefusalCode;
import io.muster.world.store.Change;
import io.muster.world.store.ListEntry;
import io.muster.world.store.OwnerState;
import io.muster.world.store.Write;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SortedMap;

/**
 * A grant that the store has refused, as an entry of a list.
 *
 * @param attempt the number of the write. It rises only after the store has refused the previous number for good.
 * @param cause   the name of the refusal.
 * @param callId  null unless the assets come from another account: then the call that has moved them, or 0.
 */
record Debt(
    long accountId,
    long writer,
    long attempt,
    SortedMap<String, Long> amounts,
    String reason,
    String cause,
    @JsonInclude(JsonInclude.Include.NON_NULL) Long callId)
{
    private static final ObjectMapper JSON =
        new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    static Debt of(final ListEntry entry)
    {
        try
        {
            return JSON.readValue(entry.contents(), Debt.class);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    byte[] toBytes()
    {
        return JSON.valueToTree(this).toString().getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the fields that operators see. */
    ObjectNode toJson()
    {
        return JSON.<ObjectNode>valueToTree(this).without(List.of("writer", "attempt"));
    }

    Write toWrite()
    {
        return new Write(accountId, writer, attempt, 0, callId == null ? 0 : -callId, false, amounts.entrySet().stream()
            .map((it) -> callId == null ? Change.add(it.getKey(), it.getValue(), reason) :
            Change.move(it.getKey(), it.getValue(), reason)).toList());
    }

    Debt with(final long newAttempt, final String newCause)
    {
        return new Debt(accountId, writer, newAttempt, amounts, reason, newCause, callId);
    }

    /** True if the assets are within the limits of an account. */
    boolean fits(final OwnerState account)
    {
        return account.code() == RefusalCode.NONE && account.canTake(amounts);
    }
}
