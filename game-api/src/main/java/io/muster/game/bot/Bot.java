package io.muster.game.bot;

import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/**
 * A simulated player, as its {@link BotScript} controls it. A method blocks until it has its result, and throws a
 * {@link BotRefusal} if the server refuses. The bot reconnects by itself. A wait of more than a minute fails the run.
 */
public interface Bot
{
    /** Returns the number of this bot in the run, from 0. */
    int index();

    long accountId();

    RandomGenerator random();

    /** True until the time of the run is over. The script then has some time to finish its game, and is ended. */
    boolean isRunning();

    void sleep(long ms);

    /**
     * Waits until a condition holds. The condition is tested after each message for the bot, and every 100 ms.
     *
     * @param what completes "waited for …" in the verdict.
     */
    void await(String what, BooleanSupplier condition);

    /** Runs an action, and adds its duration to the report under a name. An action that throws does not count. */
    void measure(String name, Runnable action);

    /**
     * Forms a party with the neighbouring bots, and waits for all members. The last party of a run may be smaller.
     *
     * @param size 1 to 16, the same for all bots. With 1 the bot stays alone.
     */
    void joinParty(int size);

    /** True if the bot leads its party, or has no party. */
    boolean isLeader();

    /** True if the bot has a seat, and all members of its party have a seat in the same instance. */
    boolean isWithParty();

    /** Enters an area without join data. */
    default BotSeat enter(final String area)
    {
        return enter(area, new byte[0]);
    }

    /** Enters an area. A bot that has a seat is transferred. */
    BotSeat enter(String area, byte[] joinData);

    /** Joins or creates a room. A leader takes its party along, and the other members {@link #awaitSeat}. */
    BotSeat joinOrCreate(String game, byte[] joinData);

    /**
     * Enters a queue, and returns at once. A leader takes its party along; another member only gives its attributes for
     * the next tickets of the party. The bot accepts each match.
     *
     * @param attributes numbers and strings by name.
     */
    void queue(String queue, Map<String, ?> attributes);

    /**
     * Waits until the bot has a seat in a game, however the seat comes. The wait of a ticket has no time limit.
     * A seat that has come and gone since the last seat that the script has got is returned too, closed.
     *
     * @throws BotRefusal if the bot's ticket has ended without a seat, or the transfer of its group has failed.
     */
    BotSeat awaitSeat(String game);

    /**
     * As {@link #awaitSeat}, but enters an area if the bot's seat has ended without a transfer. That happens when a
     * game ends while the area's node is away. The report counts each such entry.
     */
    BotSeat awaitSeatOrEnter(String game, String area);

    /** Calls a method of a service, such as {@code shop.buy}, with its arguments by name. */
    default void call(final String method, final Map<String, ?> arguments)
    {
        call(method, arguments, Object.class);
    }

    /** Calls a method of a service, and returns the result as a record, a number, a string or a boolean. */
    <T> T call(String method, Map<String, ?> arguments, Class<T> result);

    /** Reads a balance of the bot's account from the store. */
    long balance(String asset);
}
