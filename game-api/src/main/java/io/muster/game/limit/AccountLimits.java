package io.muster.game.limit;

import io.muster.codecs.world.StoreLimits;

import java.util.Map;

/** The rules by which an account refuses a change. The compiler inlines the numbers, so a game needs no codecs. */
public final class AccountLimits
{
    private AccountLimits()
    {
    }

    /** Returns the name of the refusal of a change of a balance, or NONE. */
    public static String refusalOf(final long balance, final long delta)
    {
        return delta < -balance ? "BALANCE_TOO_LOW" :
            delta > StoreLimits.BALANCE_MAX - balance ? "BALANCE_TOO_HIGH" : "NONE";
    }

    /** True if a write that leaves so much is refused with OWNER_FULL. */
    public static boolean isOverfull(final long documents, final long documentBytes, final int freeBalances)
    {
        return documents > StoreLimits.OWNER_DOCUMENTS_MAX || documentBytes > StoreLimits.OWNER_BYTES_MAX ||
            freeBalances < 0;
    }

    /** True if an account can receive some amounts. @param balances has at least those of the amounts that exist. */
    public static boolean canTake(
        final Map<String, Long> balances, final int freeBalances, final Map<String, Long> amounts)
    {
        return amounts.keySet().stream().filter((it) -> !balances.containsKey(it)).count() <= freeBalances &&
            amounts.entrySet().stream()
            .allMatch((it) -> refusalOf(balances.getOrDefault(it.getKey(), 0L), it.getValue()).equals("NONE"));
    }

    /** True if a call that changes the number of timers and offers is refused with OWNER_FULL. */
    public static boolean hasTooManyTimers(final long before, final long after)
    {
        return after > Math.max(before, StoreLimits.OWNER_TIMERS_MAX);
    }
}
