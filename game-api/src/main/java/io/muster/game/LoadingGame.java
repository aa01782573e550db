package io.muster.game;

/**
 * A game with slow preparations: it reads a map or computes paths before it starts. It loads on a separate thread and
 * delays no other instance. Players take seats when it has loaded and {@link #init} has returned.
 * <p>
 * <b>Replay.</b> A replay loads the game again, possibly on another machine and a year later. So the loaded data may
 * depend only on the parameters and on files that never change under their name, best on resources in the game's own
 * jar. {@link #load} returns a checksum, with which a replay detects that the data differ.
 * <p>
 * <b>Sharing.</b> Many instances may load at the same time. Data that they share, such as a map that is read once and
 * cached in the {@link GameType}, must be immutable and stored in a concurrent map.
 */
public interface LoadingGame extends Game
{
    /**
     * Loads the data of this instance. Called once, before {@link #init}, on a loader thread. Its writes to this object
     * are visible to all later methods. It may block, read files and take up to {@link GameType#startTimeoutMs()}. If
     * it throws, the instance does not start.
     *
     * @return a checksum or version of the loaded data, which replays compare; 0 to disable the comparison.
     * @throws Exception when the data cannot be loaded.
     */
    long load(GameParameters parameters) throws Exception;
}
