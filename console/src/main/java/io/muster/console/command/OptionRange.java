package io.muster.console.command;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The range of a numeric option. {@code --help} prints it, and it is checked before the command runs. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
public @interface OptionRange
{
    /** Returns the minimum. */
    double min();

    /** Returns the maximum. */
    double max();

    /** Returns the unit, such as {@code s} or {@code bytes}; empty for a count. */
    String unit() default "";
}
