package io.muster.failover.simulation.asset;

import io.muster.codecs.GameTypes;
import io.muster.codecs.GuildAction;
import io.muster.codecs.GuildTransferEndedDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.failover.simulation.guild.GuildFacet;
import io.muster.failover.simulation.player.PlayerFacet;
import io.muster.failover.simulation.player.SimulatedPlayer;
import io.muster.failover.simulation.runtime.SeededRandom;
import org.agrona.DirectBuffer;

import java.util.List;

/** A player that deposits and withdraws, often together with a change of its seat. */
final class TraderFacet implements PlayerFacet
{
    private static final List<String> STRICT_ASSETS =
        List.of(AssetFeature.ORE, AssetFeature.ORE, AssetFeature.SWORD, AssetFeature.SWORD, AssetFeature.PASS);

    /** The result of the last transfer or refused request, or null. */
    RefusalCode result;

    private final SimulatedPlayer player;
    private final AssetFeature feature;

    /** Draws the transfers that the player makes from its next seat; or null. */
    private SeededRandom nextSeat;

    TraderFacet(final SimulatedPlayer player, final AssetFeature feature)
    {
        this.player = player;
        this.feature = feature;
        if (feature.store.accountOf(player) != 0)
        {
            feature.fund(feature.store.accountOf(player));
        }
    }

    @Override
    public void act(final SeededRandom random)
    {
        if (player.instanceId() != 0)
        {
            player.leave();
        }
        trade(random);
        player.create(GameTypes.bytesOf(random.perMille(600) ? MarketGame.NAME : StallGame.NAME));
        nextSeat = random;
    }

    private void trade(final SeededRandom random)
    {
        player.facet(GuildFacet.class).filter((guild) -> guild.guildId() != 0).ifPresent((guild) -> guild.transfer(
            random.perMille(700) ? GuildAction.DEPOSIT : GuildAction.WITHDRAW,
            feature.isStrict() ? STRICT_ASSETS.get(random.below(STRICT_ASSETS.size())) : AssetFeature.ORE,
            1 + random.below(5)));
    }

    @Override
    public void poll()
    {
        if (nextSeat != null && player.instanceId() != 0)
        {
            trade(nextSeat);
            nextSeat = nextSeat.perMille(500) ? nextSeat : null;
        }
    }

    @Override
    public void onFrame(final int templateId, final DirectBuffer frame)
    {
        if (templateId == GuildTransferEndedDecoder.TEMPLATE_ID)
        {
            result = new GuildTransferEndedDecoder().wrapAndApplyHeader(frame, 0, new MessageHeaderDecoder()).code();
        }
    }

    @Override
    public void onRequestRefused(final RefusalCode code)
    {
        result = code;
    }
}
