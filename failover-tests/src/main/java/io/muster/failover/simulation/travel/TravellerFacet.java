package io.muster.failover.simulation.travel;

import io.muster.client.request.InstanceOptions;
import io.muster.client.room.PartyRooms;
import io.muster.client.room.RoomAccess;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.TransferFailedDecoder;
import io.muster.failover.simulation.area.AreaFeature;
import io.muster.failover.simulation.party.PartyFacet;
import io.muster.failover.simulation.player.PlayerFacet;
import io.muster.failover.simulation.player.SimulatedPlayer;
import io.muster.failover.simulation.runtime.SeededRandom;
import io.muster.game.GameParameters;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.List;

/** A player that lives in the towns, and from there asks for dungeons, with its party or alone. */
public final class TravellerFacet implements PlayerFacet
{
    private static final int RETURNS_PER_MILLE = 250;

    /** The codes of the failed transfers and the refused requests. */
    public final List<RefusalCode> failures = new ArrayList<>();

    private final SimulatedPlayer player;
    private final TravelFeature feature;

    TravellerFacet(final SimulatedPlayer player, final TravelFeature feature)
    {
        this.player = player;
        this.feature = feature;
    }

    @Override
    public void act(final SeededRandom random)
    {
        final PartyRooms rooms = player.facet(PartyFacet.class).orElseThrow().party().rooms();
        final String area = TravelFeature.AREAS.get(random.below(TravelFeature.AREAS.size()));
        switch (random.below(8))
        {
            case 0 -> AreaFeature.travel(player, area, 0);
            case 1 -> rooms.enter(area, new byte[0]);
            case 2 -> rooms.follow(ownData());
            case 3, 4 -> createRoom();
            default -> rooms.setJoinData(ownData());
        }
    }

    /** Asks for a private dungeon for the party that the player leads. */
    public void createRoom()
    {
        final DirectBuffer json = GameParameters.of(new Plan(List.of(player.userId()), true, false, "")).bytes();
        final byte[] parameters = new byte[json.capacity()];
        json.getBytes(0, parameters);
        player.facet(PartyFacet.class).orElseThrow().party().rooms()
            .create(TravelGame.DUNGEON, InstanceOptions.DEFAULT.parameters(parameters), RoomAccess.PRIVATE);
    }

    /** Returns join data that the games accept only from this player. */
    public byte[] ownData()
    {
        return new Luggage(player.userId(), 0, 0).bytes();
    }

    /** Returns to a town from the games of other features, so that most players can travel. */
    @Override
    public void poll()
    {
        if (feature.rules.isRandom && feature.random.perMille(RETURNS_PER_MILLE))
        {
            if (player.isFree())
            {
                AreaFeature.travel(player, TravelFeature.AREAS.get(0), 0);
            }
            else if (player.instanceId() != 0 && !isGameOfParties(player.gameType()) && feature.random.perMille(300))
            {
                player.leave();
            }
        }
    }

    @Override
    public void onFrame(final int templateId, final DirectBuffer frame)
    {
        if (templateId == TransferFailedDecoder.TEMPLATE_ID)
        {
            final TransferFailedDecoder failed =
                new TransferFailedDecoder().wrapAndApplyHeader(frame, 0, new MessageHeaderDecoder());
            if (player.onEvent(failed.eventSeq(), 0))
            {
                GroupTravelsWhole.check(failed.code() != RefusalCode.NONE, "a transfer fails without a code");
                failures.add(failed.code());
            }
        }
    }

    @Override
    public void onRequestRefused(final RefusalCode code)
    {
        failures.add(code);
    }

    @Override
    public boolean isGameOfParties(final String gameType)
    {
        return gameType.equals(TravelGame.TOWN) || gameType.equals(TravelGame.DUNGEON);
    }
}
