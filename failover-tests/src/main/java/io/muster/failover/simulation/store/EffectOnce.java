package io.muster.failover.simulation.store;

import io.muster.codecs.WriteResult;
import io.muster.failover.simulation.node.SimulatedGameNode;
import io.muster.game.WriteOutcome;
import io.muster.game.journal.MessageConverter;

import java.util.ArrayList;
import java.util.List;

import static io.muster.failover.simulation.runtime.InvariantViolation.check;

/**
 * Each write of a game is applied or refused once, and the game learns that result at most once. Only a write that a
 * kill has caught before its sync may be lost.
 */
final class EffectOnce
{
    private static final String NAME = "EffectOnce";

    final List<Effect> effects = new ArrayList<>();

    Effect add(final long owner, final long coins, final boolean isOfSeat, final SimulatedGameNode node)
    {
        effects.add(new Effect(effects.size(), owner, coins, isOfSeat, node));
        return effects.get(effects.size() - 1);
    }

    /** Checks a result of the store, before the effect records it. */
    void onResult(final Effect effect, final WriteResult result)
    {
        check(result != WriteResult.STORED || effect.code == null, NAME,
            effect + " is applied after it had the result " + effect.code);
    }

    /** Checks the outcome that a game receives. */
    void onOutcome(final Effect effect, final WriteOutcome outcome)
    {
        check(!effect.isDelivered, NAME, effect + " has a second outcome");
        check(effect.code != null && MessageConverter.cause(effect.code) == outcome.cause(), NAME,
            effect + " has the outcome " + outcome.cause() + ", but the result of the store is " + effect.code);
        effect.isDelivered = true;
    }

    /** Checks that nothing is lost. All spools must be empty. */
    void checkComplete()
    {
        for (final Effect effect : effects)
        {
            check(effect.code != null || effect.node.wasKilledBeforeSync(effect.cycle), NAME, effect + " is lost");
        }
    }
}
