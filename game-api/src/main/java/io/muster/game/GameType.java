package io.muster.game;

import java.util.List;

/**
 * A kind of game: its name, its number of seats, its tick rate, and a factory for its instances. Every method except
 * {@link #newGame} always returns the same value.
 * <p>
 * A game node finds the types on its class path with {@link java.util.ServiceLoader}: list the class in
 * {@code META-INF/services/io.muster.game.GameType}. The setting {@code game.types} can select some of them.
 */
public interface GameType
{
    /** Maximum number of seats of an instance. */
    int SEATS_MAX = 200;

    /** Upper limit of {@link #spectatorsMax}. */
    int SPECTATORS_MAX = 1_000;

    /** Maximum tick rate, in ticks per second. */
    int TICKS_PER_SECOND_MAX = 128;

    /** Upper limit of {@link #inputBytesMax}. */
    int INPUT_BYTES_MAX = 4096;

    /** Upper limit of {@link #startTimeoutMs}: ten minutes. */
    int START_TIMEOUT_MS_MAX = 600_000;

    /** Upper limit of {@link #graceSeconds}: one hour. */
    int GRACE_SECONDS_MAX = 3_600;

    /** Maximum number of {@link #collections}. */
    int COLLECTIONS_MAX = 16;

    /** Returns the name by which players request the game: 1 to 16 of {@code a-z 0-9 -}. */
    String name();

    /** Returns the maximum and default number of seats of an instance, at most {@link #SEATS_MAX}. */
    int seatsMax();

    /** Creates a game that has not started. Called by the thread that runs instances: see {@link LoadingGame}. */
    Game newGame();

    /** Returns the minimum number of seats of an instance, at least 1. */
    default int seatsMin()
    {
        return 1;
    }

    /**
     * Returns the maximum number of spectators of an instance, at most {@link #SPECTATORS_MAX}. A spectator receives
     * every broadcast, so the default is 0. One more is refused with SPECTATORS_FULL.
     */
    default int spectatorsMax()
    {
        return 0;
    }

    /** Returns the tick rate in ticks per second, 1 to {@link #TICKS_PER_SECOND_MAX}. */
    default int ticksPerSecond()
    {
        return 20;
    }

    /**
     * Returns the maximum length of an input in bytes, at most {@link #INPUT_BYTES_MAX}. A longer one is rejected with
     * PAYLOAD_TOO_LARGE and never reaches the game.
     */
    default int inputBytesMax()
    {
        return 1024;
    }

    /**
     * Returns the time that an instance may take to start, loading included, in milliseconds; at most
     * {@link #START_TIMEOUT_MS_MAX}. After that it is abandoned, and the player who created it receives a refusal.
     */
    default int startTimeoutMs()
    {
        return 10_000;
    }

    /**
     * Returns the time for which a disconnected player keeps its seat, up to {@link #GRACE_SECONDS_MAX}; or 0 for the
     * setting {@code master.grace}. That setting still holds for spectators, parties and presence.
     * With a time of its own, a game's disconnected player misses events when too many wait, and keeps its seat.
     */
    default int graceSeconds()
    {
        return 0;
    }

    /**
     * Returns the attributes by which instances can be found and sorted, at most
     * {@link AttributeSchema#ATTRIBUTES_MAX}. A game sets their values with {@link Stage#description}. Nodes that run
     * the same game must declare the same kind for the same name; a later version of a game may add names.
     */
    default List<Attribute> attributes()
    {
        return List.of();
    }

    /**
     * Returns the tags of instances, at most {@link AttributeSchema#TAGS_MAX}. The rules for names are those of
     * attributes.
     */
    default List<String> tags()
    {
        return List.of();
    }

    /** Returns the collections whose documents the game reads and writes, at most {@link #COLLECTIONS_MAX}. */
    default List<DocumentCollection> collections()
    {
        return List.of();
    }

    /**
     * Returns the names of those {@link #collections} that the game only reads. A seat does not hold them, so services
     * change them during play, and the game gets {@link Game#documentChanged}. A write to such a collection throws. A
     * typed game lists its read-only records in {@code static List<Class<?>> savedReadOnly()}.
     */
    default List<String> readOnlyCollections()
    {
        return List.of();
    }

    /** Returns the records with {@link Config} that the game reads. Their files are checked at each deployment. */
    default List<Class<?>> configs()
    {
        return List.of();
    }

    /**
     * Returns the {@link Saved} records that the game loads. Each needs its entry in {@link #collections}, which a
     * typed game gets by itself. A player with such a document that cannot be read is declined.
     */
    default List<Class<?>> saved()
    {
        return List.of();
    }

    /** Returns the leaderboards that a game node creates for {@link Stage#score}, unless they exist. */
    default List<Leaderboard> leaderboards()
    {
        return List.of();
    }

    /**
     * Returns the currencies and items that players may pass to each other through a guild. They stay tradable
     * in the whole cluster until an operator decides otherwise.
     */
    default List<String> tradableAssets()
    {
        return List.of();
    }

    /**
     * True if the game reads or writes balances or documents. Then the {@link Account} of a player is loaded before
     * {@link Game#joinAttempt}, and an account cannot join while the store is away. The default is true if the game
     * declares collections.
     */
    default boolean usesStore()
    {
        return !collections().isEmpty();
    }

    /**
     * True if each instance shall have a standby on another node, which takes over when the instance's node fails. The
     * game must be deterministic, and must implement {@link Game#snapshot} and {@link Game#restore}. It then runs on
     * two nodes, and its outputs wait for a round trip between them.
     */
    default boolean wantsStandby()
    {
        return false;
    }

    /**
     * True if the standby may be in another region when the instance's own region has no other node with room. Each
     * output then waits for the round trip between the regions, and the game stalls while their link is cut.
     */
    default boolean allowsFarStandby()
    {
        return false;
    }

    /**
     * True if each instance shall survive a kill of its node and a power cut, and lose nothing that a player has seen.
     * The game must be deterministic, and must implement {@link Game#snapshot} and {@link Game#restore}. Its steps go
     * to the disk of its node, and its outputs wait until that disk has synced them. A game with a snapshot outlives a
     * planned restart without this.
     */
    default boolean isDurable()
    {
        return false;
    }

    /**
     * True if players may create instances, with parameters and seats of their choice. Otherwise only queues, areas,
     * games and services create instances, so the game can trust {@link Stage#parameters}; a player is refused with
     * CREATE_FORBIDDEN.
     * <p>
     * A game that does not override this method gets limits. Players cannot create it if a service or a game does. If
     * a queue or an area does, their rooms have no parameters, and the rooms of a queue's game run no MATCH_ENDED.
     */
    default boolean playersMayCreate()
    {
        return true;
    }

    /** True if only players with an account may join. A visitor is refused with ACCOUNT_REQUIRED. */
    default boolean requiresAccount()
    {
        return false;
    }
}
