package io.muster.game.old;

/** A way in which the classes of a jar without the {@link JarMark} behave. */
public enum OldJarRule
{
    /** {@code @Range} and {@code @Max} hold only for arguments, and a text in a collection has no default limit. */
    UNCHECKED_LIMITS,
    /** Balance data may have a number such as 007. */
    LEADING_ZEROS,
    /** A long beyond 2^53 reaches players as a number, which TypeScript rounds. */
    ROUNDED_LONGS,
    /** A whole double is stored without its fraction. */
    WHOLE_DOUBLES,
    /** An unknown constant makes its document unreadable. */
    UNREADABLE_CONSTANTS,
    /** A save that leaves unknown fields in doubt takes the likeliest item. */
    GUESSED_ITEMS,
    /** A value that cannot be saved makes {@code Account.saving} throw. */
    THROWING_SAVES,
    /** The steps of {@code upgrade} drop unknown fields, and no mark tells that a step has only added fields. */
    PLAIN_UPGRADES,
    /** A timer fires although its record has lost a field, or has gained one. */
    LENIENT_TIMERS,
    /** The calls of an account go on after a malformed effect of {@code ACCOUNT_CREATED}. */
    IGNORED_WELCOME,
    /** Spectators see all entities with {@code @Near}, unless the game has decided otherwise. */
    SPECTATORS_SEE_ALL,
    /** Classes are initialized in the order of their use, so a collection in a static collection may be a cache. */
    LATE_CONSTANTS,
    /** A step that sleeps or waits uses no processor time of its budget. */
    FREE_WAITS,

    /** As {@link OldInstanceRule#SILENT_RELEASES}. It also holds for the jars of 0.5, which have the mark. */
    SILENT_RELEASES
    {
        @Override
        public boolean holdsIn(final ClassLoader loader)
        {
            return loader instanceof JarMark.Loader jar && jar.releasesSilently();
        }
    },

    /** Unknown fields are kept by a {@link PositionalMerge}, and an absent value reads as its default. */
    DOCUMENTS_OF_0_4
    {
        @Override
        public boolean holdsFor(final Class<?> type)
        {
            return super.holdsFor(type) &&
                !((JarMark.Loader)type.getClassLoader()).lists(type.getNestHost().getName());
        }
    };

    public boolean holdsFor(final Class<?> type)
    {
        return holdsIn(type.getClassLoader());
    }

    /** True if the rule holds for the jar of a loader. */
    public boolean holdsIn(final ClassLoader loader)
    {
        return JarMark.isOld(loader);
    }
}
