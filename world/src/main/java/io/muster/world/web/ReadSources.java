package io.muster.world.web;

import io.muster.world.document.DeclaredCollections;
import io.muster.world.leaderboard.LeaderboardReader;
import io.muster.world.link.ReplicaQueries;
import io.muster.world.profile.Profiles;
import io.muster.world.store.Store;

import java.util.HashMap;
import java.util.Map;

/** The parts of a world node from which the read API takes its results. */
public record ReadSources(Profiles profiles, Store store, DeclaredCollections collections, ReplicaQueries queries)
{
    /** Returns the operations by their ids in the contract. */
    Map<String, ReadHandler> operations()
    {
        final Map<String, ReadHandler> all = new HashMap<>();
        all.putAll(new ProfileReads(profiles, store, collections).operations());
        all.putAll(new RoomReads(queries).operations());
        all.putAll(new GuildReads(queries, profiles).operations());
        all.putAll(new LeaderboardReads(new LeaderboardReader(queries, store, profiles)).operations());
        return all;
    }
}
