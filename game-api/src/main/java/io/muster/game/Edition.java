package io.muster.game;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The edition of a project, which turns on the safe rules that would stop a project of an earlier release. A project
 * declares its edition once, on a package or a class, and the edition holds for the whole jar. A project without an
 * edition behaves as before, and gets a warning where the edition has an error.
 */
@Retention(RetentionPolicy.CLASS)
@Target({ ElementType.PACKAGE, ElementType.TYPE })
public @interface Edition
{
    /** The number of the edition. The only edition is 1. */
    int value();
}
