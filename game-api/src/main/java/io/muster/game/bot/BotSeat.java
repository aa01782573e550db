package io.muster.game.bot;

/**
 * One seat of a bot. The object stays with its instance: after a transfer the bot has another object, and this seat is
 * closed, keeps its last state and drops inputs.
 */
public interface BotSeat
{
    /** The number of unread events of one kind that a seat keeps. The oldest are dropped. */
    int EVENTS_MAX = 1_024;

    String game();

    long instanceId();

    /** Returns the number of the seat in its instance, from 0. */
    int number();

    /** True until the seat has closed. All events of the game have arrived by then. */
    boolean isOpen();

    /**
     * Returns the state of a typed game as this player sees it, and waits for the first state.
     *
     * @param view a record with the fields that the script needs, under their names in the game. {@code Entities} are a
     *             {@code Map} by id. A hidden or absent value is null, zero or an empty {@code Optional}.
     * @throws IllegalArgumentException if the game has no such field, or the field has another type.
     */
    <T extends Record> T state(Class<T> view);

    /** Returns the oldest unread event with the simple name of a record, or null. */
    <T extends Record> T nextEvent(Class<T> event);

    /**
     * Sends an input to a typed game, and waits for nothing but the game's types. While 64 inputs are unacknowledged,
     * as during a restart of the server, only the newest further input is kept.
     *
     * @param arguments of the {@code @Input} method, without the seat.
     * @throws IllegalArgumentException if the game has no such input, or the arguments do not fit.
     */
    void input(String name, Object... arguments);

    /** Sends an input to a game of bytes. */
    void send(byte[] input);

    /** Returns the oldest unread output of a game of bytes, or null. */
    byte[] nextOutput();

    /** Writes to the chat channel of the instance, which the bot reads from then on. */
    void say(String text);

    /**
     * Counts the instance as a finished game.
     *
     * @param result must be equal for all players of the instance, or the run fails.
     */
    void finish(String result);

    /** Gives up the seat, unless it is closed. */
    void leave();
}
