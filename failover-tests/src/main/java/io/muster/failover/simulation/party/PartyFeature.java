package io.muster.failover.simulation.party;

import io.muster.client.party.Party;
import io.muster.client.party.PartyOptions;
import io.muster.client.party.PlayerParty;
import io.muster.failover.simulation.player.SimulatedPlayer;
import io.muster.failover.simulation.runtime.InvariantViolation;
import io.muster.failover.simulation.scan.TableScan;
import io.muster.failover.simulation.world.SimulatedFeature;
import io.muster.failover.simulation.world.SimulatedWorld;
import io.muster.game.GameType;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Parties in the simulated world. They enter rooms, and queues if the world has matchmaking. */
public final class PartyFeature implements SimulatedFeature
{
    private static final int SETTLE_MS = 5_000;

    final List<PartyFacet> players = new ArrayList<>();
    final SquadGame.Type game = new SquadGame.Type();
    SimulatedWorld world;

    private final Map<List<Long>, Party> states = new HashMap<>();
    private final PartySeatedWhole seats = new PartySeatedWhole();

    @Override
    public List<String> invariantNames()
    {
        return List.of("OnePartyLeader", "PartySeatedWhole", "PartyStateAgrees");
    }

    @Override
    public List<GameType> gameTypes()
    {
        return List.of(game);
    }

    @Override
    public void join(final SimulatedWorld newWorld)
    {
        world = newWorld;
        world.players().addFacet((player) ->
        {
            players.add(new PartyFacet(this, player));
            return players.get(player.index());
        });
        world.checker().model().followSeats();
        world.checker().add(new OnePartyLeader());
        world.checker().add(seats);
    }

    @Override
    public void start()
    {
        game.decliningPercent = 10;
    }

    @Override
    public void settle()
    {
        final TableScan parties = new TableScan(world.checker().model().engine(), "parties");
        final TableScan members = new TableScan(world.checker().model().engine(), "party-users");
        world.await("PartyStateAgrees", SETTLE_MS,
            () -> players.stream().filter((it) -> it.player.isFree() && !it.player.hasQuit()).allMatch((it) ->
            {
                final long partyId = members.get(it.player.userId(), "party");
                return it.party().current().map((party) -> party.partyId() == partyId &&
                    party.revision() == parties.get(partyId, "revision")).orElse(partyId == 0);
            }), "a player does not have the latest state of its party");
    }

    /** Checks that all members see the same state for a revision. */
    void onState(final Party party)
    {
        final Party first = states.putIfAbsent(List.of(party.partyId(), party.revision()), party);
        InvariantViolation.check(
            first == null || first.equals(party), "PartyStateAgrees", "members see two states of party " + party);
    }

    /** Returns the number of seats that were granted to members of parties of two or more. */
    public int seatsWithOthers()
    {
        return seats.seatsWithOthers();
    }

    /** Returns the facet of a player. */
    public PartyFacet facetOf(final SimulatedPlayer player)
    {
        return players.get(player.index());
    }

    /** Forms a party for a script. The first player is its leader. */
    public void form(final SimulatedPlayer... members)
    {
        final PlayerParty leader = facetOf(members[0]).party();
        leader.create(PartyOptions.DEFAULT.open());
        for (final SimulatedPlayer member : members)
        {
            final PlayerParty party = facetOf(member).party();
            if (party != leader)
            {
                party.joinByCode(leader.current().orElseThrow().code());
            }
            world.await("Convergence", SETTLE_MS, () -> party.current().isPresent(), "a player cannot join");
        }
        world.run(100);
    }
}
