package io.muster.match.queue;

import io.muster.codecs.BooleanType;
import io.muster.codecs.SamplesListedDecoder;
import io.muster.node.link.ClusterRules;

import java.util.HashSet;
import java.util.Set;

/** The sample games, whose queues take no tickets in a strict cluster with games of its own. */
public final class SampleGames
{
    static final String OFF = "master.strict switches the sample games off beside own games";

    private final Set<String> besideOwnGames = new HashSet<>();
    private boolean isStrict;

    public void on(final ClusterRules rules)
    {
        isStrict = rules.isStrict();
    }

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
        return isStrict && besideOwnGames.contains(game);
    }
}
