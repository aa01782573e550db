package io.muster.game.typed;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Hides a field of the state. Other players and spectators are never sent it. They can tell it from zero.
 */
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.FIELD)
public @interface SeenBy
{
    Audience value();

    /** The players that see a field. */
    enum Audience
    {
        /** The {@link Owner} of the object, or of the nearest object around it that has one. */
        OWNER,

        /** That owner, and the players of its {@link Viewers#teamOf team}. */
        TEAM,

        /** Only the game, as for a deck of cards. In a class, such a field may have any type and needs no limit. */
        NOBODY
    }
}
