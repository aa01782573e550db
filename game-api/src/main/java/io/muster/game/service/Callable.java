package io.muster.game.service;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method of a {@link Service} that is called from outside. Its further parameters and its result have the types
 * of {@link io.muster.game.Config}.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Callable
{
    /** The callers of a method. */
    enum Callers
    {
        /** A player for its own account, and the studio's backend. */
        PLAYERS,

        /** Only the studio's backend, by the admin API or {@code muster call}. */
        BACKEND
    }

    /** Those who may call the method. */
    Callers value() default Callers.PLAYERS;
}
