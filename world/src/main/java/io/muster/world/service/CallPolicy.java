package io.muster.world.service;

import io.muster.world.store.Change;
import io.muster.world.store.Commit;

import java.util.List;

/** The rules in which kinds of {@link ServiceCall} differ. */
interface CallPolicy
{
    /** The ways in which the store learns of a refusal. */
    enum Keeping
    {
        /** The refusal is final, and is committed like a result. */
        STORED,
        /** The call may be repeated until it passes. So the store is only searched for an earlier reply. */
        SEARCHED,
        /** There is nothing to store or to find. */
        NONE
    }

    static CallPolicy of(final ServiceParts parts, final Request request)
    {
        return switch (request.trigger())
        {
            case PLAYER, BACKEND, TICKET, NAME, CHAT -> new CallerPolicy(request);
            case ASKED -> new QuestionPolicy(parts, request);
            case ACCOUNT_CREATED -> new WelcomePolicy(parts, request);
            case PURCHASED, REFUNDED -> new PurchasePolicy(request);
            default -> new HookPolicy(parts, request);
        };
    }

    /** True if the hook of a new account precedes the call. */
    default boolean followsWelcome()
    {
        return true;
    }

    /** True if the method need not run, since its work is done. */
    default boolean isDone(final Books books)
    {
        return false;
    }

    /** Returns a run as it counts. */
    default Run amend(final RunInput input, final Run run)
    {
        return run;
    }

    /** Returns the text for the receipt of a run. */
    default String resultOf(final Run run)
    {
        return run.text();
    }

    /** Returns a refusal as it counts. The call is at fault if that is another one. */
    default Reply onRefused(final Reply refusal, final Run runOrNull)
    {
        return refusal;
    }

    /** By default, the call is work that stays while it may pass later. */
    default Keeping keepingOf(final Reply refusal)
    {
        return refusal.mayPass() ? Keeping.NONE : Keeping.STORED;
    }

    /** Returns the bookkeeping that is committed with a result or a final refusal. */
    default List<Change> changesFor(final Books books, final Reply reply)
    {
        return List.of();
    }

    /** Returns the entry by which a repeat is recognised, or null. */
    default Commit.Receipt receiptOf(final Reply reply)
    {
        return null;
    }
}
