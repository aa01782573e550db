package io.muster.game;

/** The methods of {@link Stage} that release 022749e had. Only {@code Stage} extends this interface. */
public interface LegacyStage
{
    /** @deprecated use {@link Stage#random()}, which continues the same sequence. */
    @Deprecated
    default Dice dice()
    {
        return ((Stage)this).random().dice();
    }

    /** Gives {@link Stage#description()} its former return type too. */
    @SuppressWarnings("deprecation")
    Description description();

    /** @deprecated use {@link Stage#releaseSeat}. */
    @Deprecated
    default void release(final int seat)
    {
        ((Stage)this).releaseSeat(seat);
    }
}
