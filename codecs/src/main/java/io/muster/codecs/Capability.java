package io.muster.codecs;

/**
 * A behaviour that begins at a feature level, from level 6 on. Code asks for the capability that it needs, so that a
 * reader sees why the level matters there. A new behaviour gets a new constant, with the version of the schema as its
 * level. The level of a released capability never changes.
 */
public enum Capability
{
    /** The switch of the safe rules, which nodes receive with the level, and that of the sample games. */
    STRICT_RULES(6),
    /** Random numbers of games, and codes of rooms, that players cannot predict. */
    SECRET_RANDOM(6),
    /** Bans, mutes, blocks, kicks and rate limits that hold in every feature. */
    SANCTIONS(6),
    /** Full tables that refuse or park new records, and keep their old records. The feed has lanes. */
    LOSSLESS_TABLES(6),
    /** Tighter sizes of records, and a replica that does not start without the memory for its tables. */
    CHECKED_MEMORY(6),
    /** Rare ticks in a cluster without users and instances. */
    RESTING_TICKS(6),
    /** The latest login or connection of a user wins against a reconnect of an earlier login or connection. */
    ORDERED_LOGINS(6),
    /** Detached users keep their places on full session nodes, and their grace time while no node is up. */
    KEPT_PLACES(6),
    /** The refusal of a change that was made from an outdated definition of an area. */
    CHECKED_AREA_CHANGES(6),
    /** No takeover during a long step, and a takeover of the instances in which seats are offered. */
    GUARDED_TAKEOVERS(6),
    /** Saved and durable games, and their counts in the results of operations. */
    SAVED_GAMES(6),
    /** Versions of the games, and the check of the types of clients. */
    VERSIONS(6),
    /** Services, with their hooks, timers and trades. */
    SERVICES(6),
    /** Tradable assets, escrow, reports of changed balances, and any asset as a reward. */
    ASSETS(6),

    /** A requested change of the leader continues after an election that the wrong replica has won. */
    REPEATED_HANDOVERS(7),
    /** Groups that travel all or none, tickets and rooms from an area, and parties that meet in one layer. */
    GROUP_TRAVEL(7),
    /** Games that keep the seats of disconnected players for a time of their own. */
    GAME_GRACE_TIMES(7),
    /** A deployed game with the name of a sample stays an own game when a node declares its samples. */
    NAMES_OF_SAMPLES(7),
    /** Instances that start in the region of their players, and regions that keep their users while cut off. */
    REGIONS(7),
    /** Games whose instances are processes of an engine. */
    ENGINE_SERVERS(7),

    /** The safe rules of the master for every cluster and every game, and the newest rules for every new instance. */
    ONE_BEHAVIOUR(8),
    /** Ratings that belong to one visitor, and not to each that takes its name. */
    CLIENT_TAGS(8),

    /** Limits for the rooms of games that queues or areas create too, and rooms that strangers cannot guess. */
    GUARDED_ROOMS(8),

    /** Parties that take their seats all or none, and entries of areas that wait for a game node. */
    WHOLE_STARTS(8),

    /** Leavers that do not share the win of their teams, and hooks that wait for the ratings. */
    FAIR_RESULTS(8),

    /** A disconnected player stays in its party for as long as its game keeps its seat. */
    PARTIES_OF_KEPT_SEATS(8),

    /** A document that a shared owner cannot give waits for an operator. */
    RETURNED_DOCUMENTS(8);

    private final int level;

    Capability(final int level)
    {
        this.level = level;
    }

    /** Returns the first feature level that has the capability. */
    public int level()
    {
        return level;
    }
}
