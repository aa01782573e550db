package io.muster.world.service;

import io.muster.codecs.EffectKind;
import io.muster.codecs.Keyword;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.Trigger;
import io.muster.codecs.world.Owners;
import io.muster.codecs.world.StoreLimits;
import io.muster.world.guild.GuildCalls;
import io.muster.world.store.Change;
import io.muster.world.store.Commit;
import io.muster.world.store.Document;

import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The part of a {@link Plan} that concerns shared owners, and documents in escrow. */
final class SharedEffects
{
    private final ServiceParts parts;
    private final Plan plan;
    private final ServiceCall call;
    private final Books books;
    private final Run run;
    private final boolean isGuild;

    /** The task of the run's question, or null. */
    Task ask;

    SharedEffects(final ServiceParts parts, final Plan plan, final ServiceCall call, final Books books, final Run run)
    {
        this.parts = parts;
        this.plan = plan;
        this.call = call;
        this.books = books;
        this.run = run;
        isGuild = Owners.guildIdOf(call.request.owner()) != 0;
    }

    /** Takes any effect, and passes over those of other parts. */
    CompletableFuture<?> add(final Run.Effect it)
    {
        switch (it.kind())
        {
            case PAY -> plan.move(Map.of(it.name(), it.amount()), -1);
            case RECEIVE -> receive(it);
            case GIVE -> give(it);
            case DELETE -> forgetGiver(it);
            // Members write that collection themselves, so no method could trust what it has saved there.
            case PUT -> Futures.require(
                isGuild && it.collection() == GuildCalls.COLLECTION ? RefusalCode.WRITE_MALFORMED : RefusalCode.NONE);
            case LIST -> plan.later(Task.Sort.LIST, 0,
                Keyword.text(it.collection()) + " " + call.request.keyIn(books), it.text(), null);
            default ->
            {
                return it.kind() == EffectKind.ASK ? ask(it) :
                    it.kind() == EffectKind.SEND && !it.name().isEmpty() ? send(it) : Futures.DONE;
            }
        }
        return Futures.DONE;
    }

    private void receive(final Run.Effect it)
    {
        if (it.collection() == Keyword.NONE)
        {
            plan.move(Map.of(it.name(), it.amount()), 1);
        }
        else if (isGuild)
        {
            plan.changes().add(Books.touch(GuildClosings.depositsIn(it.collection())));
            plan.changes().add(Change.put(StoreLimits.SERVICES, GuildClosings.giverOf(it.collection(), it.name()),
                StoreLimits.ANY_VERSION, Task.bytesOf(call.request.question().callerId())));
        }
    }

    private void give(final Run.Effect it)
    {
        plan.changes().add(Change.delete(it.collection(), it.name(), StoreLimits.ANY_VERSION));
        forgetGiver(it);
        if (it.account() != 0)
        {
            final Task gift = parts.gifts.taskOf(call.id, plan.receiverOf(it.account()), Goods.Paper.of(it));
            plan.later(plan.setsAside(it.account()) && parts.gifts.canSetAside() ?
                gift.as(Task.Sort.RETURNED, gift.id(), it.account()) : gift);
        }
    }

    private void forgetGiver(final Run.Effect it)
    {
        if (isGuild)
        {
            plan.changes().add(Change.delete(
                StoreLimits.SERVICES, GuildClosings.giverOf(it.collection(), it.name()), StoreLimits.ANY_VERSION));
        }
    }

    private CompletableFuture<Void> ask(final Run.Effect it)
    {
        final String[] recordAndValue = it.text().split(" ", 2);
        final Request request = call.request;
        ask = new Task(Task.Sort.ASK, parts.environment.nextId(), call.id, call.timeMs, Owners.ofShared(it.name()),
            recordAndValue[0], Task.textOf(new Asks.Posed(it.name(), Books.accountOf(request.owner()),
            request.trigger() == Trigger.BACKEND, call.label, recordAndValue[1], Goods.of(run), request.configs())),
            null, null, 0);
        plan.changes().add(askPut());
        return exists(it.name())
            .thenAccept((exists) -> Futures.require(exists ? RefusalCode.NONE : RefusalCode.RECEIVER_UNKNOWN));
    }

    private Change askPut()
    {
        return ask.put(call.timeMs + Plan.GRACE_MS);
    }

    /** Returns the task of the question as a commit has stored it, or null. */
    StoredTask stored(final long version)
    {
        return ask == null ? null :
            new StoredTask(new Document(StoreLimits.SERVICES, askPut().name(), version, new byte[0]), ask);
    }

    /** The send carries no key, so its receiver gets the key first. */
    private CompletableFuture<Void> send(final Run.Effect it)
    {
        final long receiver = Owners.ofShared(it.name());
        final Task timer = plan.timerOf(it);
        return exists(it.name()).thenCompose((exists) ->
        {
            Futures.require(exists || !Catalog.Method.isCallable(call.request.trigger()) ?
                RefusalCode.NONE : RefusalCode.RECEIVER_UNKNOWN);
            plan.later(exists ? Task.Sort.SEND : Task.Sort.RETURNED, receiver, timer.name(), timer.text(), null);
            return exists ? open(receiver, it.name()) : Futures.DONE;
        });
    }

    private CompletableFuture<Void> open(final long owner, final String key)
    {
        return parts.store.commit(Commit.of(owner, Books.keyed(key, StoreLimits.ABSENT))).thenAccept((outcome) ->
        {
            if (outcome.code() != RefusalCode.VERSION_CONFLICT)
            {
                Futures.requireUnlessDeleted(outcome.code());
                OwnerSample.add(parts.store, key);
            }
        });
    }

    private CompletableFuture<Boolean> exists(final String key)
    {
        return key.startsWith("guild/") ?
            parts.people.hasGuild(Owners.guildIdOf(Owners.ofShared(key))) : Futures.of(true);
    }
}
