package io.muster.game.bot;

/** The behaviour of one simulated player. The class needs a constructor without parameters; each bot gets an object. */
public interface BotScript
{
    /**
     * Plays with a bot that is logged in to a new guest account, usually while it {@link Bot#isRunning is running}. The
     * bot logs out when the method returns.
     *
     * @throws Exception to fail the run, as an {@link AssertionError} does. The verdict names the line.
     */
    void run(Bot bot) throws Exception;
}
