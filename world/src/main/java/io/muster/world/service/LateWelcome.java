package io.muster.world.service;

import io.muster.codecs.EffectKind;
import io.muster.codecs.world.StoreLimits;

import java.util.stream.Stream;

/**
 * The hook of a new account, after calls have overtaken it. Its author expects an empty account, so its saves would
 * replace what the player has earned since. Therefore the hook changes only documents that do not exist.
 */
final class LateWelcome
{
    private LateWelcome()
    {
    }

    /** Returns a run without its changes of existing documents. It wants each document that the input lacks. */
    static Run keepingDocuments(final RunInput input, final Run run)
    {
        return new Run(run.code(), run.text(), run.effects().stream().flatMap((it) -> effectsFor(input, it)).toList(),
            run.hasDrawn(), run.nodeId());
    }

    private static Stream<Run.Effect> effectsFor(final RunInput input, final Run.Effect it)
    {
        if (it.kind() != EffectKind.PUT && it.kind() != EffectKind.DELETE)
        {
            return Stream.of(it);
        }
        final Run.Effect read = new Run.Effect(input.has(it.collection()) ? EffectKind.READ : EffectKind.WANT,
            it.collection(), it.name(), 0, 0, new byte[0]);
        return input.documentOf(it.collection(), it.name()).version() == StoreLimits.ABSENT ?
            Stream.of(read, it) : Stream.of(read);
    }
}
