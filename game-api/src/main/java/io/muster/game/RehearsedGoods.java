package io.muster.game;

import io.muster.game.runner.CallEffect;
import io.muster.game.runner.CallEffect.Verb;
import io.muster.game.runner.CallResult;
import io.muster.game.runner.Json;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The goods of a rehearsed question or answer: its effects PAY, and GIVE without a receiver. */
record RehearsedGoods(List<CallEffect> packed)
{
    static RehearsedGoods of(final CallResult result)
    {
        return new RehearsedGoods(result.effects().stream()
            .filter((it) -> it.kind() == Verb.PAY || it.kind() == Verb.GIVE && it.account() == 0).toList());
    }

    /** Returns the fact from which the method that answers learns of the goods. */
    String toFact(final long callerId)
    {
        return Json.print(Map.of("callerId", callerId, "isOfBackend", false,
            "assets", packed.stream().filter((it) -> it.kind() == Verb.PAY)
            .collect(Collectors.toMap(CallEffect::name, CallEffect::amount, Long::sum)),
            "documents", packed.stream().filter((it) -> it.kind() == Verb.GIVE)
            .map((it) -> Map.of("collection", it.collection(), "name", it.name(), "text", it.text())).toList()));
    }

    void handTo(final long accountId, final RehearsedEffects effects)
    {
        packed.forEach((it) -> effects.hand(accountId, it));
    }
}
