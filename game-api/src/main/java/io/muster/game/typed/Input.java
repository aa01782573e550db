package io.muster.game.typed;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method of a {@link TypedGame} that players call by its name. Its first parameter is the seat, and the others
 * come from the player. An input that does not fit their types, {@link Max} or {@link Range} never reaches the method.
 */
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.METHOD)
public @interface Input
{
}
