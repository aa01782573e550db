package io.muster.game;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a record of balance data, which {@link Stage#config} reads from the file {@code config/NAME.json} of the
 * project. The jar has that file as {@code muster/config/NAME.json}.
 * <pre>
 *   &#64;Config
 *   record Prices(&#64;Config.Public int sword, double dropChance) { }
 * </pre>
 * A component is a boolean, an int, a long, a float, a double, a String, an enum, a record, a List, a Map whose keys
 * are strings or constants, or an Optional, which the file may leave out. A compact constructor may reject values.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Config
{
    /** Maximum size of a file. */
    int BYTES_MAX = 1 << 20;

    /** The name of the file: 1 to 64 of {@code a-z 0-9 -}. The default for {@code LootTable} is {@code loot-table}. */
    String value() default "";

    /**
     * Lets clients read a record or a component, with all that is in it. Everything else is secret. Of a record that
     * marks only some of its components, clients read only those, wherever that record is.
     */
    @Retention(RetentionPolicy.RUNTIME)
    @Target({ ElementType.TYPE, ElementType.RECORD_COMPONENT })
    @interface Public
    {
    }
}
