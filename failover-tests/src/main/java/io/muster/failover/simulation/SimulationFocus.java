package io.muster.failover.simulation;

import io.muster.failover.simulation.area.AreaFeature;
import io.muster.failover.simulation.asset.AssetFeature;
import io.muster.failover.simulation.chat.ChatFeature;
import io.muster.failover.simulation.datagram.DatagramFeature;
import io.muster.failover.simulation.device.DeviceFeature;
import io.muster.failover.simulation.fault.SimulationShape;
import io.muster.failover.simulation.friend.FriendFeature;
import io.muster.failover.simulation.guild.GuildFeature;
import io.muster.failover.simulation.invariant.InvariantChecker;
import io.muster.failover.simulation.isolation.IsolationFeature;
import io.muster.failover.simulation.leaderboard.LeaderboardFeature;
import io.muster.failover.simulation.loan.LoanFeature;
import io.muster.failover.simulation.match.MatchFeature;
import io.muster.failover.simulation.mutant.Mutant;
import io.muster.failover.simulation.operator.OperatorFeature;
import io.muster.failover.simulation.party.PartyFeature;
import io.muster.failover.simulation.runtime.SeededRandom;
import io.muster.failover.simulation.sanction.SanctionFeature;
import io.muster.failover.simulation.service.ServiceFeature;
import io.muster.failover.simulation.store.StoreFeature;
import io.muster.failover.simulation.travel.PortalFeature;
import io.muster.failover.simulation.travel.TravelFeature;
import io.muster.failover.simulation.version.VersionFeature;
import io.muster.failover.simulation.world.SimulatedFeature;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Selects the worlds that seeds draw. */
public enum SimulationFocus
{
    /** Any world. Each feature is in a third of them. */
    ALL("", SimulateOptions.STEPS),
    /** Worlds in which players mostly submit tickets. */
    MATCH(" --match", 1_200),
    /** Worlds in which players with accounts mostly hop between games that save. */
    STORE(" --store", 1_200),
    /** Worlds in which players mostly form parties, which enter rooms and queues. */
    PARTY(" --party", 1_200),
    /** Worlds in which players with accounts also have friends, scores and guilds, and chat. */
    SOCIAL(" --social", 4_000),

    /** Worlds in which players mostly travel between areas. */
    AREAS(" --areas", 1_200),
    /** Worlds in which groups travel between towns and dungeons. */
    TRAVEL(" --travel", 1_200),
    /** Worlds in which an operator deploys versions and rolls them back. */
    VERSIONS(" --versions", 1_200),
    /** Worlds in which players with accounts call a service, and trade. */
    SERVICES(" --services", 2_000),

    /** Worlds in which play travels in datagrams that are lost, repeated, reordered and blocked. */
    DATAGRAMS(" --datagrams", 2_000),
    /** Worlds in which operators keep draining and restarting nodes. */
    OPERATIONS(" --operations", 1_200),
    /** Worlds in which game nodes lose the masters and their standbys, but not their players. */
    ISOLATION(" --isolation", 1_200),
    /** Worlds in which players stay in their seats, so that workers borrow their sockets. */
    LOANS(" --loans", 600);

    private static final List<Supplier<SimulatedFeature>> FEATURES =
        List.of(MatchFeature::new, StoreFeature::new, PartyFeature::new);
    private static final int FEATURE_ONE_IN = 3;

    private final String option;
    private final int steps;

    SimulationFocus(final String option, final int steps)
    {
        this.option = option;
        this.steps = steps;
    }

    /** Returns the focus that searches for a defect, by the prefix of its name. */
    static SimulationFocus of(final Mutant mutant)
    {
        return Stream.of(values()).filter((focus) -> focus != ALL && mutant.name().startsWith(focus.mutantPrefix()))
            .findFirst().orElse(ALL);
    }

    /** Returns the text with which the names of its mutants begin. */
    String mutantPrefix()
    {
        return this == ALL ? "" : name().toLowerCase(Locale.ROOT) + ": ";
    }

    /** Returns the names of all invariants, with those of the features. */
    static List<String> invariantNames()
    {
        final List<String> names = new ArrayList<>(InvariantChecker.names());
        FEATURES.stream().map(Supplier::get).flatMap(SimulationFocus::withSocial)
            .forEach((feature) -> names.addAll(feature.invariantNames()));

        names.addAll(new AreaFeature().invariantNames());
        names.addAll(new TravelFeature(false).invariantNames());
        names.addAll(new VersionFeature().invariantNames());
        names.addAll(new ServiceFeature(new StoreFeature()).invariantNames());
        return names.stream().distinct().toList();
    }

    SimulationShape drawShape(final SeededRandom random)
    {
        return this == ALL ? SimulationShape.draw(random) : SimulationShape.drawForFeatures(random);
    }

    /** The snapshots of an older build cannot hold the state of a feature. */
    List<SimulatedFeature> drawFeatures(final SimulationShape shape, final SeededRandom random)
    {
        return switch (this)
        {
            case ALL -> FEATURES.stream()
                .filter((feature) -> random.below(FEATURE_ONE_IN) == 0 && !shape.log().isOlderBuild())
                .map(Supplier::get).flatMap(SimulationFocus::withSocial).toList();
            case MATCH -> List.of(new MatchFeature());
            case STORE -> List.of(new StoreFeature());
            case PARTY -> List.of(new MatchFeature(), new PartyFeature());
            case AREAS -> List.of(new AreaFeature());
            case TRAVEL -> drawTravel(random);
            case VERSIONS -> List.of(new VersionFeature());
            case SERVICES -> withServices(new StoreFeature());
            case DATAGRAMS -> List.of(new DatagramFeature());
            case OPERATIONS -> List.of(new OperatorFeature());
            case ISOLATION -> List.of(new IsolationFeature());
            case LOANS -> List.of(new LoanFeature());
            case SOCIAL -> withSocial(new StoreFeature()).toList();
        };
    }

    /** A third of the worlds have accounts and a service, the others deployments. A third have matchmaking. */
    private static List<SimulatedFeature> drawTravel(final SeededRandom random)
    {
        final TravelFeature travel = new TravelFeature(random.below(FEATURE_ONE_IN) == 0);
        final List<SimulatedFeature> features = new ArrayList<>(List.of(travel, new PartyFeature()));
        if (random.below(FEATURE_ONE_IN) == 0)
        {
            features.add(MatchFeature.of(TravelFeature.DUNGEON));
        }
        final StoreFeature store = new StoreFeature();
        features.addAll(
            travel.usesStore() ? List.of(store, new PortalFeature(store, travel)) : List.of(travel.versions()));
        return features;
    }

    private static List<SimulatedFeature> withServices(final StoreFeature store)
    {
        return List.of(store, new ServiceFeature(store));
    }

    /** Friends and guilds need the accounts of the store. */
    private static Stream<SimulatedFeature> withSocial(final SimulatedFeature feature)
    {
        return feature instanceof StoreFeature store ? Stream.of(store, new FriendFeature(store),
            new LeaderboardFeature(store), new GuildFeature(store), new DeviceFeature(), new AssetFeature(store),
            new ChatFeature(store, true), new SanctionFeature(store)) : Stream.of(feature);
    }

    /** Returns the option of {@code simulate} with a space before it, or nothing. */
    String option()
    {
        return option;
    }

    /** Returns the default number of players' steps in a seed. */
    int steps()
    {
        return steps;
    }
}
