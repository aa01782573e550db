package io.muster.game.typed;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a field of the state that refers to an entity, or a collection of such references. Players get the id of the
 * entity, or null if the field is null or the entity has been removed. It needs {@link Rules#format format} 2.
 * <pre>
 *   &#64;IdIn("heroes") Hero target;
 * </pre>
 * A field that would make a class contain itself needs no mark if the state has only one such {@link Entities}.
 */
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.FIELD)
public @interface IdIn
{
    /** The name of the {@link Entities}, which are a field of the class of the state. */
    String value();
}
