package io.muster.world.service;

import io.muster.codecs.EffectKind;
import io.muster.codecs.Trigger;
import io.muster.codecs.world.StoreLimits;
import io.muster.world.store.Change;

import java.util.List;
import java.util.stream.Stream;

/** The rules for the hook of a new account. A login or a call starts the hook, and it is applied once. */
record WelcomePolicy(ServiceParts parts, Request request) implements CallPolicy
{
    static Request requestOf(final long accountId)
    {
        return Request.of(accountId, Trigger.ACCOUNT_CREATED, "null");
    }

    @Override
    public boolean followsWelcome()
    {
        return false;
    }

    @Override
    public boolean isDone(final Books books)
    {
        return books.has(Books.CREATED);
    }

    /**
     * The author expects an empty account. If calls have overtaken the hook, its saves would replace what the player
     * has earned since. Then it changes only documents that do not exist, and wants each that the input lacks.
     */
    @Override
    public Run amend(final RunInput input, final Run run)
    {
        return !input.books.has(Books.OVERTAKEN) ? run : new Run(run.code(), run.text(),
            run.effects().stream().flatMap((it) -> lateEffectsOf(input, it)).toList(), run.hasDrawn(), run.nodeId());
    }

    private static Stream<Run.Effect> lateEffectsOf(final RunInput input, final Run.Effect it)
    {
        if (it.kind() != EffectKind.PUT && it.kind() != EffectKind.DELETE)
        {
            return Stream.of(it);
        }
        final Run.Effect read = new Run.Effect(input.knows(it.collection(), it.name()) ?
            EffectKind.READ : EffectKind.WANT, it.collection(), it.name(), 0, 0, new byte[0]);
        return input.documentOf(it.collection(), it.name()).version() == StoreLimits.ABSENT ?
            Stream.of(read, it) : Stream.of(read);
    }

    /** Each login and each call tries the hook again. As work it also reaches a player who does neither. */
    @Override
    public Reply onRefused(final Reply refusal, final Run runOrNull)
    {
        if (request.work() == null && refusal.mayPass())
        {
            parts.inboxes.add(
                request.owner(), Task.run(Inboxes.CREATION_ID, parts.nowMs(), request.trigger(), "", "null"));
        }
        return refusal;
    }

    @Override
    public List<Change> changesFor(final Books books, final Reply reply)
    {
        return List.of(Change.put(StoreLimits.SERVICES, Books.CREATED, StoreLimits.ABSENT, new byte[0]));
    }
}
