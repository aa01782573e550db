package io.muster.world.service;

import io.muster.codecs.EffectKind;
import io.muster.codecs.Keyword;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The assets and documents that go with a question or an answer. They are stored as JSON. */
record Goods(SortedMap<String, Long> assets, List<Paper> documents)
{
    /** A document on its way. */
    record Paper(String collection, String name, String text)
    {
        static Paper of(final Run.Effect given)
        {
            return new Paper(Keyword.text(given.collection()), given.name(), given.text());
        }
    }

    /** Returns the goods that a run has packed. */
    static Goods of(final Run run)
    {
        final SortedMap<String, Long> assets = new TreeMap<>();
        run.all(EffectKind.PAY).forEach((it) -> assets.merge(it.name(), it.amount(), Long::sum));
        return new Goods(
            assets, run.all(EffectKind.GIVE).stream().filter((it) -> it.account() == 0).map(Paper::of).toList());
    }
}
