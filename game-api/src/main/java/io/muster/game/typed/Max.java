package io.muster.game.typed;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Limits a collection, a map, an array or {@link Entities}, which need it in a typed game; or a string, in bytes (there
 * by default 32). Outside typed games it is optional, and holds wherever a {@link Range} does.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ ElementType.FIELD, ElementType.PARAMETER })
public @interface Max
{
    int value();

    /** The limit of each string inside a collection, in bytes of UTF-8. */
    int text() default 32;
}
