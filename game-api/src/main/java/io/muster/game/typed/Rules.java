package io.muster.game.typed;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a {@link TypedGame}. For a class {@code Tag} the compiler generates the game type {@code TagType}, and
 * registers it as a service. The elements are those of {@link io.muster.game.GameType}. Static methods of the
 * game named {@code collections}, {@code leaderboards}, {@code attributes}, {@code tags} and
 * {@code tradableAssets} supply the other ones.
 */
@Retention(RetentionPolicy.SOURCE)
@Target(ElementType.TYPE)
public @interface Rules
{
    String name();

    int seatsMax();

    int seatsMin() default 1;

    int spectatorsMax() default 0;

    int ticksPerSecond() default 20;

    /** True for a game with balances. A game with collections uses the store anyway. */
    boolean usesStore() default false;

    boolean requiresAccount() default false;

    /** False if only queues and areas create instances. */
    boolean playersMayCreate() default true;

    boolean wantsStandby() default true;

    /** The number of past ticks that {@link TypedGame#seenBy} can return. */
    int rewindTicks() default 0;
}
