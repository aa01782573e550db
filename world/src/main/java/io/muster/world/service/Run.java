package io.muster.world.service;

import io.muster.codecs.BooleanType;
import io.muster.codecs.CallRanDecoder;
import io.muster.codecs.EffectKind;
import io.muster.codecs.RefusalCode;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** The contents of a CallRan. */
record Run(RefusalCode code, String text, List<Effect> effects, boolean hasDrawn, int nodeId)
{
    /** An entry of the group, which {@link EffectKind} describes. */
    record Effect(EffectKind kind, long collection, String name, long account, long amount, byte[] contents)
    {
        String text()
        {
            return new String(contents, StandardCharsets.UTF_8);
        }
    }

    /** Returns a run without a reply. If its time has ended, its draw may be the cause. */
    static Run refused(final RefusalCode code)
    {
        return new Run(code, "", List.of(), code == RefusalCode.SERVICES_AWAY, 0);
    }

    static Run of(final CallRanDecoder packet)
    {
        final RefusalCode code = packet.code();
        final List<Effect> effects = new ArrayList<>();
        for (final CallRanDecoder.EffectsDecoder it : packet.effects())
        {
            final String name = it.name();
            final byte[] contents = new byte[it.contentsLength()];
            it.getContents(contents, 0, contents.length);
            effects.add(new Effect(it.kind(), it.collection(), name, it.account(), it.amount(), contents));
        }
        final String text = packet.text();
        final byte[] longResult = new byte[packet.longResultLength()];
        packet.getLongResult(longResult, 0, longResult.length);
        return new Run(code, text + new String(longResult, StandardCharsets.UTF_8),
            effects, packet.hasDrawn() == BooleanType.TRUE, packet.nodeId());
    }

    boolean has(final EffectKind... kinds)
    {
        for (final Effect effect : effects)
        {
            for (final EffectKind kind : kinds)
            {
                if (effect.kind == kind)
                {
                    return true;
                }
            }
        }
        return false;
    }

    List<Effect> all(final EffectKind kind)
    {
        return !has(kind) ? List.of() : effects.stream().filter((it) -> it.kind == kind).toList();
    }
}
