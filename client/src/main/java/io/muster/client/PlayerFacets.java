package io.muster.client;

import io.muster.client.facet.Facet;
import io.muster.client.facet.FacetChannel;
import io.muster.client.ticket.TicketSession;
import io.muster.codecs.RefusalCode;

/** The facets of one player, and the order in which they are notified. */
final class PlayerFacets
{
    final TicketSession tickets;

    private final Facet[] inOrder;

    PlayerFacets(final FacetChannel channel)
    {
        tickets = new TicketSession(channel);
        inOrder = new Facet[]{ tickets };
    }

    void onWelcome(final long latestEventSeq)
    {
        for (final Facet facet : inOrder)
        {
            facet.onWelcome(latestEventSeq);
        }
    }

    void onResync()
    {
        for (final Facet facet : inOrder)
        {
            facet.onResync();
        }
    }

    void onSeatGranted(final long eventSeq)
    {
        for (final Facet facet : inOrder)
        {
            facet.onSeatGranted(eventSeq);
        }
    }

    void onUserGone(final RefusalCode code)
    {
        for (final Facet facet : inOrder)
        {
            facet.onUserGone(code);
        }
    }

    void poll(final long nowNs)
    {
        for (final Facet facet : inOrder)
        {
            facet.poll(nowNs);
        }
    }
}
