package io.muster.game.service;

/**
 * The occasions on which Muster calls a method with {@link On}. Each is applied once. If the method throws, it runs
 * again later, so that a corrected version can complete it.
 * <p>
 * TICKET, NAME and CHAT are checks. A check returns its argument or a changed one, or refuses. It can read, but has no
 * effects. Its account is 0 for a visitor and for an account that does not exist yet.
 */
public enum Hook
{
    /** {@code void m(Call call)}: before anything else of an account. An older account gets it at its next login. */
    ACCOUNT_CREATED,

    /** {@code void m(Call call)}: after each login, but not after a reconnect. */
    LOGGED_IN,

    /** {@code void m(Call call)}: before the documents and balances are erased. A failure delays the erasure. */
    ACCOUNT_DELETED,

    /** {@code void m(Call call, MatchEnd end)}: for each account in the result of a game. */
    MATCH_ENDED,

    /** {@code void m(Call call, SeasonRank rank)}: for each account that has a rank in the season. */
    SEASON_CLOSED,

    /**
     * {@code void m(Call call, R value)}: for a value of {@link Call#schedule} or {@link Call#send}. A jar has one such
     * method for each record, which is known by its simple name.
     */
    TIMER,

    /** {@code Ticket m(Call call, Ticket ticket)}: before a ticket enters its queues. */
    TICKET,

    /** {@code String m(Call call, String name)}: before an account gets a name that its player has chosen. */
    NAME,

    /** {@code String m(Call call, String text)}: before a chat message is stored. */
    CHAT,

    /**
     * {@code R m(Call call, Q question)}: answers {@link Call#ask}, and runs for the shared owner. A jar has one such
     * method for each record. If the method throws, a player gets its refund, and the method does not run again.
     */
    ASKED,

    /**
     * {@code void m(Call call, Purchase purchase)}: grants the goods of {@link Call#redeem}. The player has paid, so
     * the hook also runs again after a refusal.
     */
    PURCHASED,

    /** {@code void m(Call call, Purchase purchase)}: after a refund by the store. A refusal counts as above. */
    REFUNDED
}
