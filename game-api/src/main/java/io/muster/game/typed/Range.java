package io.muster.game.typed;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Limits a byte, a short, an int or a float in an {@link Input}, and any numbers in the arguments of a
 * {@link io.muster.game.service.Callable}. Both ends are included. It also limits saved records, timers,
 * results, notices and balance data.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ ElementType.FIELD, ElementType.PARAMETER })
public @interface Range
{
    int min();

    int max();
}
