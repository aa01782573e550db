package io.muster.world.service;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.codecs.AttributeKind;
import io.muster.codecs.BooleanType;
import io.muster.codecs.CreateForCallerEncoder;
import io.muster.codecs.CreatedForCallerDecoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.Trigger;
import io.muster.world.link.Outbox;
import io.muster.world.link.ReadRefusal;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Has the master create the instances that calls ask for.
 * <p>
 * A call may have taken a price for its instance. So the task stays in the store until the master knows if the player
 * has got its seat, and becomes the call's send for a failure if not. The master applies the id of a task once, and
 * replies to each repetition with the progress. The inbox takes a send once. So any node may do the task at any time.
 */
final class Creations
{
    /** A player is not sent into an instance later than this after the call, for example after an outage. */
    private static final long FRESH_MS = 60_000;
    private static final long FIRST_PAUSE_MS = 250;
    /** The pauses double up to this time. Then the task is put off, so that the owner's other work goes on. */
    private static final long PAUSE_MS_MAX = 4_000;

    private final Map<Long, CompletableFuture<RefusalCode>> outcomes = new HashMap<>();
    private final ServiceParts parts;

    Creations(final ServiceParts parts)
    {
        this.parts = parts;
    }

    /** Returns the name of the task for an effect. */
    static String nameOf(final Run.Effect effect)
    {
        return effect.name() + (effect.amount() == 0 ? "" : " party");
    }

    /** Does a task. The future fails if the outcome is not known yet. */
    CompletableFuture<?> create(final long accountId, final Task task)
    {
        final String[] fields = task.text().split(" ", 4);
        final CompletableFuture<RefusalCode> outcome =
            outcomes.computeIfAbsent(task.id(), (key) -> new CompletableFuture<>());
        outcome.whenComplete((code, error) -> outcomes.remove(task.id(), outcome));
        ask(commandOf(accountId, task, fields), outcome, FIRST_PAUSE_MS);
        return outcome.thenCompose((code) -> code == RefusalCode.NONE ? Futures.DONE :
            parts.inboxes.send(accountId, new Task(Task.Sort.SEND, task.id(), task.callId(), task.timeMs(), accountId,
            Trigger.TIMER + " " + fields[0], fields[3], null, null, 0)).thenAccept((ignored) -> {}));
    }

    private void ask(final Outbox.Encoding command, final CompletableFuture<RefusalCode> outcome, final long pauseMs)
    {
        if (pauseMs > PAUSE_MS_MAX)
        {
            outcome.completeExceptionally(new ReadRefusal(RefusalCode.STORE_AWAY));
        }
        else if (!outcome.isDone())
        {
            parts.outbox.command(command);
            parts.agent.pause(pauseMs).thenRun(() -> ask(command, outcome, 2 * pauseMs));
        }
    }

    private static Outbox.Encoding commandOf(final long accountId, final Task task, final String[] fields)
    {
        final String[] gameAndParty = task.name().split(" ");
        final JsonNode attributes = Task.read(fields[1].getBytes(StandardCharsets.UTF_8), JsonNode.class);
        final byte[] parameters = Base64.getDecoder().decode(fields[2]);
        return (buffer, header) ->
        {
            final CreateForCallerEncoder command = new CreateForCallerEncoder().wrapAndApplyHeader(buffer, 0, header)
                .key(task.id()).accountId(accountId).gameType(gameAndParty[0]).seatsMax((short)0)
                .isForParty(gameAndParty.length > 1 ? BooleanType.TRUE : BooleanType.FALSE)
                .dueMs(task.timeMs() + FRESH_MS);
            final CreateForCallerEncoder.AttributesEncoder entries = command.attributesCount(attributes.size());
            attributes.properties().forEach((it) -> entries.next().name(Keyword.of(it.getKey()))
                .value(it.getValue().isTextual() ? Keyword.of(it.getValue().asText()) : it.getValue().asLong())
                .kind(it.getValue().isTextual() ? AttributeKind.KEYWORD : AttributeKind.INTEGER));
            return command.putParameters(parameters, 0, parameters.length).limit();
        };
    }

    void on(final CreatedForCallerDecoder event)
    {
        final CompletableFuture<RefusalCode> outcome = outcomes.get(event.key());
        if (outcome != null && event.isDone() == BooleanType.TRUE)
        {
            outcome.complete(event.code());
        }
    }
}
