package io.muster.session.party;

import io.muster.codecs.UserEnteredDecoder;
import io.muster.codecs.UserPartyChangedDecoder;
import io.muster.session.feature.Feature;
import io.muster.session.player.Player;
import io.muster.session.player.Players;

/** Keeps {@link Player#partyId} up to date. */
public final class PartyMembers implements Feature
{
    private final Players players;

    public PartyMembers(final Players players)
    {
        this.players = players;
    }

    /** The user may have left its party while the link was lost. If it has a party, that event follows. */
    @Override
    public void onUserEntered(final Player player, final UserEnteredDecoder event)
    {
        if (player.partyId() != 0)
        {
            player.relations().partyId = 0;
        }
    }

    public void on(final UserPartyChangedDecoder event)
    {
        final Player player = players.byUser(event.userId());
        if (player != null)
        {
            player.relations().partyId = event.partyId();
        }
    }
}
