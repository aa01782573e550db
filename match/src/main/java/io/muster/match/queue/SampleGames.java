package io.muster.match.queue;

import io.muster.codecs.BooleanType;
import io.muster.codecs.SamplesListedDecoder;

import java.util.HashSet;
import java.util.Set;

/** The sample games, whose queues take no tickets in a cluster with games of its own. */
public final class SampleGames
{
    static final String OFF = "the sample games are off beside own games";

    private final Set<String> besideOwnGames = new HashSet<>();

    public void on(final SamplesListedDecoder event)
    {
        clear();
        if (event.hasOwnGames() == BooleanType.TRUE)
        {
            event.samples().forEach((sample) -> besideOwnGames.add(sample.gameType()));
        }
    }

    public void clear()
    {
        besideOwnGames.clear();
    }

    boolean isOff(final String game)
    {
        return besideOwnGames.contains(game);
    }
}
