package io.muster.game.typed;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Lets players see null in a field of the state or of an event. On a list, an array or a map it applies to the
 * elements, such as the free squares of a board. It needs {@link Rules#format format} 2.
 */
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.FIELD)
public @interface MayBeNull
{
}
