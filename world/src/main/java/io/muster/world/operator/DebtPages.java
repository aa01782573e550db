package io.muster.world.operator;

import io.muster.world.debt.Debts;

/** The command that lists the parked grants. */
public record DebtPages(Debts debts)
{
    private static final int PAGE_MAX = 100;

    public void addTo(final OperatorPages pages)
    {
        pages.add("/store/owed", (arguments) -> OperatorPages.await(debts.list(
            0, arguments.path("after").asLong(), (int)Math.min(arguments.path("limit").asLong(PAGE_MAX), PAGE_MAX))));
    }
}
