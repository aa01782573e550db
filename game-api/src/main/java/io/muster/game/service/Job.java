package io.muster.game.service;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method {@code void m(Call call)} of a {@link Service} that runs by a schedule, once in the cluster. Its
 * account is 0, which has documents of its own. Times that pass while the cluster is down give one late run.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Job
{
    /** The five fields of cron, or hourly, daily, weekly or monthly. */
    String value();

    /** The time zone of the schedule, such as {@code Europe/Berlin}. */
    String zone() default "UTC";
}
