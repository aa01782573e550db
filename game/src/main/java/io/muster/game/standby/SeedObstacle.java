package io.muster.game.standby;

/** A reason for which a game cannot be saved. */
enum SeedObstacle
{
    SNAPSHOT_MISSING("the game has no snapshot"),
    SNAPSHOT_FAILED("the snapshot of the game has thrown an exception"),
    SNAPSHOT_TOO_LARGE("the snapshot has more than 4 MiB"),
    SNAPSHOT_LOSES("the state has a value that no snapshot keeps, which warning M1110 names"),
    WRITES("too many writes wait for the store"),
    DISK("the disk has not taken the saved game");

    /** The end of a sentence for an operator. */
    final String cause;

    SeedObstacle(final String cause)
    {
        this.cause = cause;
    }
}
