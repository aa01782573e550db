package io.muster.game.typed;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a {@link TypedGame}. For a class {@code Tag} the compiler generates the game type {@code TagType}, and
 * registers it as a service. The elements are those of {@link io.muster.game.GameType}. Static methods of the
 * game named {@code collections}, {@code leaderboards}, {@code attributes}, {@code tags} and
 * {@code tradableAssets} supply the other ones. The type lists the {@link io.muster.game.Config} records in the game
 * and in its package, and those that a static method {@code configs} returns.
 */
@Retention(RetentionPolicy.CLASS)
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

    /** Without this element Muster decides: see {@link io.muster.game.GameType#playersMayCreate}. */
    boolean playersMayCreate() default true;

    /** The time for which a disconnected player keeps its seat, up to an hour; 0 for {@code master.grace}. */
    int graceSeconds() default 0;

    boolean wantsStandby() default true;

    /** True if the standby may be in another region when no node of the own region can take it. */
    boolean allowsFarStandby() default false;

    /** True if an instance survives a kill of its node and a power cut. Its outputs then wait for the disk. */
    boolean durable() default false;

    /** The number of past ticks that {@link TypedGame#seenBy} can return. */
    int rewindTicks() default 0;

    /**
     * Has no effect.
     *
     * @hidden
     */
    int format() default 0;

    /** The entities with {@link Near} that spectators see. */
    Spectators spectatorsSee() default Spectators.NONE;

    /** The view of spectators. They never see fields with {@link SeenBy}, unless they follow a seat. */
    enum Spectators
    {
        /**
         * The same as {@link #NONE}. Stored versions name it.
         *
         * @hidden
         */
        UNDECIDED,

        ALL,

        /** The entities around {@link Viewers#spectatorsLookAt}. */
        NEAR,

        NONE
    }
}
