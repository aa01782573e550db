package io.muster.game;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The earlier names of a field, a constant, a record, a service, a method or a parameter. Stored documents, waiting
 * timers and older clients may still use these names: {@code record Daily(@Formerly("taken") boolean claimed)}.
 * The store goes on using the oldest name, so that a rollback reads it too. Therefore the annotation must stay.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({
    ElementType.RECORD_COMPONENT, ElementType.FIELD, ElementType.TYPE, ElementType.METHOD, ElementType.PARAMETER })
public @interface Formerly
{
    /** The names as they were in the source, the oldest first. */
    String[] value();
}
