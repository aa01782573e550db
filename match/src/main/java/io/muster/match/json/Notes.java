package io.muster.match.json;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The remarks about everything that was accepted but may not be what its author meant. A file of tickets repeats the
 * same remark for each ticket, so only its first places are kept.
 */
public final class Notes
{
    private static final int PLACES_MAX = 3;
    /** Further sentences are only counted. */
    private static final int SENTENCES_MAX = 200;

    private final Map<String, Occurrences> bySentence = new LinkedHashMap<>();
    private long omitted;

    private static final class Occurrences
    {
        private final List<String> places = new ArrayList<>();
        private long more;
    }

    void add(final JsonValue value, final String sentence)
    {
        if (bySentence.size() == SENTENCES_MAX && !bySentence.containsKey(sentence))
        {
            omitted++;
            return;
        }
        final Occurrences occurrences = bySentence.computeIfAbsent(sentence, (key) -> new Occurrences());
        if (occurrences.places.size() == PLACES_MAX)
        {
            occurrences.more++;
        }
        else if (!occurrences.places.contains(value.place()))
        {
            occurrences.places.add(value.place());
        }
    }

    /** Returns each note with its place. */
    public List<String> lines()
    {
        final List<String> lines = new ArrayList<>();
        bySentence.forEach((sentence, occurrences) ->
        {
            if (occurrences.more == 0)
            {
                occurrences.places.forEach((place) -> lines.add(place + ": " + sentence));
            }
            else
            {
                lines.add(occurrences.places.get(0) + ": " + sentence + " (and in " +
                    (PLACES_MAX - 1 + occurrences.more) + " more places)");
            }
        });
        if (omitted > 0)
        {
            lines.add(omitted + " more notes are left out");
        }
        // A note may quote a text of the file, which must not control a terminal.
        lines.replaceAll((line) -> line.replaceAll("\\p{Cc}", "?"));
        return lines;
    }
}
