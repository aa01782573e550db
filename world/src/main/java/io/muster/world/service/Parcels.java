package io.muster.world.service;

import io.muster.codecs.EffectKind;
import io.muster.codecs.Trigger;

import java.util.List;
import java.util.Set;

/**
 * Tells a parcel, for which its sender gives something up, from a message beside the real work of a method. Only the
 * author knows for sure, so these rules choose the cases in which a refusal can do no harm.
 */
final class Parcels
{
    private static final Set<EffectKind> COSTLESS = Set.of(EffectKind.READ, EffectKind.READ_BALANCE, EffectKind.SEND,
        EffectKind.NOTIFY, EffectKind.SCORE, EffectKind.EVENT);

    private Parcels()
    {
    }

    /**
     * True if a run must be refused because a send or a notice cannot arrive. A caller must have named the receiver:
     * an id from a document, such as that of a referrer, would close the method for good. A timer must do nothing for
     * anybody else, since its refusal is final.
     */
    static boolean isParcel(final Request request, final Run run, final Run.Effect message)
    {
        final boolean isSend = message.kind() == EffectKind.SEND;
        final boolean isSole = run.effects().stream().map(Run.Effect::account)
            .allMatch((id) -> id == 0 || id == message.account() || id == request.owner());
        final boolean givesUp =
            run.all(EffectKind.ADD).stream().anyMatch((it) -> it.amount() < 0) || isSend && run.has(EffectKind.DELETE);
        if (Catalog.Method.isCallable(request.trigger()))
        {
            return (isSend ? givesUp || isSole && run.has(EffectKind.PUT) : givesUp && isSole) &&
                List.of(request.arguments().split("[^0-9-]+")).contains(Long.toString(message.account()));
        }
        return request.trigger() == Trigger.TIMER && isSend && isSole && givesUp && !run.has(EffectKind.SCHEDULE) &&
            run.all(EffectKind.ADD).stream().noneMatch((it) -> it.amount() > 0);
    }

    /** True if a send that cannot arrive may carry something, and so must return. An earlier call may have paid. */
    static boolean mayCarryGoods(final Request request, final Run run)
    {
        return request.trigger() != Trigger.PLAYER ||
            run.effects().stream().anyMatch((it) -> !COSTLESS.contains(it.kind()));
    }
}
