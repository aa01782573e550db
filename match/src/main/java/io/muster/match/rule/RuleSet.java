package io.muster.match.rule;

import io.muster.codecs.ValueKind;
import io.muster.codecs.match.TextHash;
import io.muster.match.expression.Team;
import io.muster.match.ticket.Attribute;
import io.muster.match.ticket.AttributeReader;
import io.muster.match.ticket.Lineup;
import io.muster.match.ticket.PartyFold;
import io.muster.match.ticket.Ticket;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A compiled rule set. Its stages are the periods of age between two expansions, in which all limits are constant. */
public final class RuleSet
{
    public final AttributeReader reader;
    public final MatchShape shape;
    public final Algorithm algorithm;
    /** The rules that must hold. Those that a compound names are only inside it. */
    public final List<Rule> rules;
    /** The attributes that the rules or the algorithm read. */
    public final List<Attribute> attributesRead;
    private final long[] stagesMs;
    private final double[] reaches;
    private final int[] equalSlots;
    private final Rule latency;
    /** False if the latency rule is in a compound, so that a match may break it. */
    private final boolean isLatencyEnforced;
    /** Null unless several latency rules must agree on the region. */
    private final OneRegion oneRegion;
    private final int capacity;
    private final int partyMax;

    public RuleSet(final List<Attribute> attributes, final List<Attribute> attributesRead, final MatchShape shape,
        final List<Rule> rules, final Algorithm algorithm, final long[] stagesMs)
    {
        this.attributesRead = attributesRead;
        this.shape = shape;
        this.rules = new ArrayList<>(rules);
        this.algorithm = algorithm;
        this.stagesMs = stagesMs;
        reader = new AttributeReader(attributes);
        reaches = IntStream.range(0, stages()).mapToDouble((stage) -> reach(algorithm.key(), stage)).toArray();
        equalSlots = attributes.stream().filter((it) -> it != algorithm.key() && it.kind() == ValueKind.STRING &&
            IntStream.range(0, stages()).allMatch((stage) -> reach(it, stage) == 0)).mapToInt(Attribute::slot)
            .toArray();
        latency = Stream.concat(rules.stream(), rules.stream().flatMap(Rule::leaves))
            .filter((rule) -> rule.condition() instanceof Latency).findFirst().orElse(null);
        isLatencyEnforced = this.rules.contains(latency);
        oneRegion = rules.stream().map(Rule::condition).filter(OneRegion.class::isInstance).map(OneRegion.class::cast)
            .findFirst().orElse(null);
        capacity = shape.capacity();
        partyMax = Math.min(shape.teams().stream().mapToInt(Team::capacity).max().orElseThrow(),
            Math.min(shape.partyMax(), playersMax() - shape.ticketsMin() + 1));
    }

    private double reach(final Attribute attribute, final int stage)
    {
        return rules.stream().filter((rule) -> rule.isEnabled(stage))
            .mapToDouble((rule) -> rule.condition().reach(attribute, stage)).min().orElse(Double.POSITIVE_INFINITY);
    }

    /** Returns the size of the largest match at any age. */
    public int playersMax()
    {
        return IntStream.range(0, stages()).map(shape::playersMax).max().orElseThrow();
    }

    /** Returns the reason why a party of a size can never be matched, or null. */
    public String problemOfParty(final int players)
    {
        return players <= partyMax ? null : "a ticket has at most " + partyMax + " players in this queue, not " +
            players;
    }

    public Lineup newLineup()
    {
        return new Lineup(shape.teams().size(), capacity);
    }

    public int stages()
    {
        return stagesMs.length;
    }

    /** Returns the age at which a stage begins; a very high one after the last stage. */
    public long stageMs(final int stage)
    {
        return stage < stagesMs.length ? stagesMs[stage] : Integer.MAX_VALUE;
    }

    public short stageAt(final long ageMs)
    {
        short stage = 0;
        while (stage + 1 < stagesMs.length && stagesMs[stage + 1] <= ageMs)
        {
            stage++;
        }
        return stage;
    }

    /** Returns the stage whose limits apply to a lineup. */
    public int stageOf(final Lineup lineup)
    {
        int stage = lineup.ticket(0).stage;
        for (int i = 1; i < lineup.count(); i++)
        {
            stage = algorithm.usesOldest() ? Math.max(stage, lineup.ticket(i).stage) :
                Math.min(stage, lineup.ticket(i).stage);
        }
        return stage;
    }

    /** Returns the largest difference between the keys of two tickets in a match of a stage. It may be infinite. */
    public double reach(final int stage)
    {
        return reaches[stage] + 2 * Condition.TOLERANCE;
    }

    /** Returns the largest difference to the key of any partner that a ticket of a stage can have. */
    public double windowOf(final int stage)
    {
        double window = 0;
        for (int i = algorithm.usesOldest() ? stages() - 1 : stage; i >= 0; i--)
        {
            window = Math.max(window, reach(i));
        }
        return window;
    }

    public double keyOf(final Ticket ticket)
    {
        final double key = algorithm.key() == null ? 0 : PartyFold.AVG.of(ticket, algorithm.key().slot());
        return Double.isNaN(key) ? 0 : key;
    }

    /** Returns a hash of the strings that all players of a match must share. */
    public long bucketOf(final Ticket ticket)
    {
        long hash = 0;
        for (final int slot : equalSlots)
        {
            hash = TextHash.mix(hash + (long)ticket.first.values[slot]);
        }
        return hash;
    }

    /** Returns the latency rule that selects the region, or null. Those in compounds come last. */
    public Latency latency()
    {
        return latency == null ? null : (Latency)latency.condition();
    }

    /**
     * Returns bits for the regions of a ticket in any match of up to a stage. Two tickets without a common bit cannot
     * meet.
     */
    public int regionsOf(final Ticket ticket, final int highestStage)
    {
        double maxMs = 0;
        for (int stage = 0; stage <= highestStage; stage++)
        {
            if (!isLatencyEnforced || !latency.isEnabled(stage) || ticket.isBackfill())
            {
                return -1;
            }
            maxMs = Math.max(maxMs, latency().max().at(stage));
        }
        return latency().regionsOf(ticket, maxMs);
    }

    /** Returns the name of the best region of a match in UTF-8; empty without a latency rule. */
    public byte[] regionOf(final Lineup lineup)
    {
        return reader.regionOf(bestRegion(lineup));
    }

    /** Returns the hash of the best region of a match, or NaN. */
    public double bestRegion(final Lineup lineup)
    {
        final double agreed = oneRegion == null ? Double.NaN : oneRegion.bestRegion(lineup, stageOf(lineup));
        return latency != null && Double.isNaN(agreed) ? latency().bestRegion(lineup, stageOf(lineup)) : agreed;
    }
}
