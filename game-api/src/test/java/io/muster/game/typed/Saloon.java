package io.muster.game.typed;

import io.muster.game.Player;

import java.util.ArrayList;
import java.util.List;

/** A game that leaves the secrets of a player on the table. */
@Rules(name = "saloon", seatsMax = 2)
final class Saloon extends TypedGame<Saloon.Table>
{
    static final class Hand
    {
        @Owner
        int seat;
        @SeenBy(SeenBy.Audience.OWNER)
        @Max(5)
        final List<Integer> cards = new ArrayList<>();
        @SeenBy(SeenBy.Audience.OWNER)
        int role = 5;
        @SeenBy(SeenBy.Audience.OWNER)
        int bullets;
    }

    static final class Table
    {
        final Hand hand = new Hand();
    }

    @Override
    public void join(final int seat, final Player player)
    {
        state.hand.bullets = 30;
        if (player.name().equals("substitute"))
        {
            viewers.inheritSecrets(seat);
        }
    }

    @Input
    void draw(final int seat, final int card)
    {
        state.hand.cards.add(card);
    }
}
