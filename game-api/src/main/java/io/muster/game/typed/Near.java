package io.muster.game.typed;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Limits {@link Entities} by interest. They need the int or float fields {@code x} and {@code y}. A player sees its own
 * entities, and those in the nine cells of a grid around its {@link TypedGame#lookAt point of view}. The game decides
 * what {@link Rules#spectatorsSee spectators see}.
 */
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.FIELD)
public @interface Near
{
    /** The width of a cell. */
    int value();
}
