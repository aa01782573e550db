package io.muster.game.runner;

/** Receives the log lines of a game or a service, on the thread that runs its method. It must not block or throw. */
public interface GameLog
{
    /** Drops all lines. It is the log of each copy of a game, such as a standby. */
    GameLog MUTED = (isWarning, line) -> {};

    /**
     * Receives a line.
     *
     * @param isWarning true for a warning or an error.
     * @param line      the level, the logger and the message, escaped and cut. A stack trace follows on further lines.
     */
    void add(boolean isWarning, String line);
}
