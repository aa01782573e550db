package io.muster.game.shared;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a component of a saved record by which a {@link Search} filters or orders. The component is an int, a long, a
 * boolean, a constant or a text of at most 48 bytes. A shared owner is listed when it saves that record without a name.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Listed
{
}
