package io.muster.game.service;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks the method of a {@link Service} that Muster calls for a hook. A jar has one method for each hook. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface On
{
    /** The hook, which determines the parameters of the method. */
    Hook value();
}
