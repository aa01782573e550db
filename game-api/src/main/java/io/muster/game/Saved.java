package io.muster.game;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a record that is a document of an account. Services and games load and save it by its class, and the store has
 * it as JSON.
 * <pre>
 *   &#64;Saved
 *   record Daily(long day, int streak) { }
 * </pre>
 * The components may have the types of {@link Config}. A component that a document lacks has the value that a method
 * {@code static Daily initial()} of the record gives it; without that method it is zero, false, empty or the first
 * constant. Fields of a later record stay in the document, so they survive a rollback.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Saved
{
    /** The name of the document if none is given. */
    String MAIN = "main";

    /** The collection: 1 to 12 of {@code a-z 0-9 - _}. The default for {@code DailyGift} is {@code daily-gift}. */
    String value() default "";

    /**
     * Rises when a field gets a new type or meaning; a new name needs only {@link Formerly}. The record needs a method
     * {@code static void upgrade(int from, Map<String, Object> fields)}, which changes the fields of an older document
     * by one version at a time. A field is a Boolean, Long, Double, String, List or Map.
     */
    int version() default 1;

    /** True if the calls of other accounts may read the documents. If a game saves the record, all players may too. */
    boolean isPublic() default false;
}
