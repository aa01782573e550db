package io.muster.game.service;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a class whose methods run for an account, outside any game. The first parameter of such a method is its
 * {@link Call}, and the method has {@link Callable}, {@link On} or {@link Job}.
 * <pre>
 *   &#64;Service
 *   final class Shop
 *   {
 *       &#64;Callable
 *       long buy(Call call, String item)
 *       {
 *           call.spend("coins", 100);
 *           call.grant(item, 1);
 *           return call.balance("coins");
 *       }
 *   }
 * </pre>
 * A method may run several times, and only the effects of one run are stored. So it must use nothing but its call: no
 * static state, no clock, no file and no network. Each run has a new object of the class.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Service
{
    /** The name by which clients call: 1 to 16 of {@code a-z 0-9 -}. The default for {@code Shop} is {@code shop}. */
    String value() default "";
}
