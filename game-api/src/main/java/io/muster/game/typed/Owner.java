package io.muster.game.typed;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks the int field that has the seat to which an object belongs, for {@link SeenBy} and {@link Near}. */
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.FIELD)
public @interface Owner
{
}
