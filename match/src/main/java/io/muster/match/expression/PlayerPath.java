package io.muster.match.expression;

import io.muster.match.expression.Expression.ItemType;
import io.muster.match.expression.Expression.Trend;
import io.muster.match.ticket.Attribute;
import io.muster.match.ticket.AttributeReader;
import io.muster.match.ticket.Lineup;
import io.muster.match.ticket.Member;
import io.muster.match.ticket.PartyFold;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** The players of some teams, or an attribute of them. Players without a value are left out. */
public final class PlayerPath implements Expression
{
    private static final int TEAM_SHIFT = 8;

    private final Values result = new Values();
    private final Values list = new Values();
    private final Values own = new Values();
    private final Values shared = new Values();
    private final List<Team> allTeams;
    private final int[] teams;
    private final Attribute attribute;
    private PartyFold fold;
    private final ItemType type;
    private final boolean isNested;
    /** True if the result has several groups, one for each team. */
    private final boolean isByTeam;

    /**
     * @param attribute null for the players themselves.
     * @param isNested true if FlexMatch has a list for each team, as for {@code teams[*]} even with one team.
     */
    public PlayerPath(final List<Team> allTeams, final int[] teams, final Attribute attribute, final PartyFold fold,
        final boolean isNested)
    {
        this.allTeams = allTeams;
        this.teams = teams;
        this.attribute = attribute;
        this.isNested = isNested;
        isByTeam = isNested && teams.length > 1;
        type = attribute == null ? ItemType.PLAYER : ItemType.valueOf(attribute.kind().name());
        final boolean isForLists = fold == PartyFold.UNION || fold == PartyFold.INTERSECTION;
        this.fold = type == (isForLists ? ItemType.STRING_LIST : ItemType.NUMBER) ? fold : PartyFold.NONE;
    }

    boolean isNested()
    {
        return isNested;
    }

    PlayerPath flattened()
    {
        return new PlayerPath(allTeams, teams, attribute, fold, false);
    }

    /** Returns a path with the same sum and mean, which saves the work of averaging parties if it can. */
    PlayerPath forSums()
    {
        return fold == PartyFold.AVG && !attribute.isOptional() ?
            new PlayerPath(allTeams, teams, attribute, PartyFold.NONE, isNested) : this;
    }

    @Override
    public Values evaluate(final Lineup lineup, final int stage)
    {
        result.clear();
        final int slot = attribute == null ? AttributeReader.PLAYER_ID_SLOT : attribute.slot();
        final boolean isList = type == ItemType.STRING_LIST;
        for (final int team : teams)
        {
            for (int i = 0; i < lineup.size(team); i++)
            {
                final Member member = lineup.member(team, i);
                final double value = isList ? member.values[slot] : fold.of(member, slot);
                if (!Double.isNaN(value))
                {
                    result.add(isList ? team << TEAM_SHIFT | i : value);
                }
            }
            if (isByTeam)
            {
                result.endGroup();
            }
        }
        return isByTeam ? result : result.endGroup();
    }

    /** Returns the different strings of the list that an item names, until the next call. */
    public Values listOf(final Lineup lineup, final double item)
    {
        final Member member = lineup.member((int)item >> TEAM_SHIFT, (int)item & (1 << TEAM_SHIFT) - 1);
        list.clear().addMissing(ownListOf(member));
        for (Member other = member.ticket.first; other != null && !fold.isOwn(member); other = other.next)
        {
            if (fold == PartyFold.UNION)
            {
                list.addMissing(ownListOf(other));
            }
            else if (!Double.isNaN(other.values[attribute.slot()]))
            {
                list.retain(ownListOf(other));
            }
        }
        return list;
    }

    private Values ownListOf(final Member member)
    {
        own.clear();
        for (int i = member.from(attribute.slot()); i < member.to(attribute.slot()); i++)
        {
            own.add(member.values[i]);
        }
        return own;
    }

    /** Returns the strings that all lists of a group have, until the next call. */
    public Values sharedBy(final Lineup lineup, final Values items, final int group)
    {
        shared.clear();
        for (int i = items.from(group); i < items.to(group); i++)
        {
            if (i == items.from(group))
            {
                shared.addMissing(listOf(lineup, items.get(i)));
            }
            else
            {
                shared.retain(listOf(lineup, items.get(i)));
            }
        }
        return shared;
    }

    /** Returns the number of players that a group of the result can still get. */
    public int seatsFree(final Lineup lineup, final int stage, final int group)
    {
        int free = 0;
        for (int i = isByTeam ? group : 0; i < (isByTeam ? group + 1 : teams.length); i++)
        {
            free += (int)allTeams.get(teams[i]).playersMax().at(stage) - lineup.size(teams[i]);
        }
        return free;
    }

    public int[] teams()
    {
        return teams.clone();
    }

    /** True if it reads an attribute, and the players of a party keep their own values of it. */
    public boolean hasOwnValues()
    {
        return attribute != null && fold == PartyFold.NONE;
    }

    public int groups()
    {
        return isByTeam ? teams.length : 1;
    }

    /** Returns the number of players in a group of the result whose string is the given one. */
    public int occurrences(final Lineup lineup, final int group, final double text)
    {
        int count = 0;
        for (int i = isByTeam ? group : 0; i < (isByTeam ? group + 1 : teams.length); i++)
        {
            for (int k = lineup.size(teams[i]) - 1; k >= 0; k--)
            {
                count += lineup.member(teams[i], k).values[attribute.slot()] == text ? 1 : 0;
            }
        }
        return count;
    }

    /** Returns the number of players that the largest group of the result must have. */
    public int playersMin(final int stage)
    {
        final IntStream sizes = Arrays.stream(teams).map((team) -> (int)allTeams.get(team).playersMin().at(stage));
        return isByTeam ? sizes.max().orElse(0) : sizes.sum();
    }

    /** Returns the number of players that a group of the result can have. */
    public int playersMax()
    {
        final IntStream sizes = Arrays.stream(teams).map((team) -> allTeams.get(team).capacity());
        return isByTeam ? sizes.max().orElse(0) : sizes.sum();
    }

    @Override
    public boolean hasSingleItems()
    {
        return playersMax() == 1;
    }

    /** True if it has a value of each player of the match, and the mean of a party lies among them. */
    public boolean covers(final Attribute other)
    {
        return attribute == other && other != null && !other.isOptional() && teams.length == allTeams.size() &&
            (fold == PartyFold.NONE || fold == PartyFold.AVG);
    }

    @Override
    public boolean isSameAs(final Expression expression)
    {
        return expression instanceof PlayerPath other && attribute == other.attribute &&
            (fold == other.fold || hasSingleItems()) && isByTeam == other.isByTeam &&
            Arrays.equals(teams, other.teams);
    }

    public Attribute attribute()
    {
        return attribute;
    }

    @Override
    public ItemType type()
    {
        return type;
    }

    @Override
    public int depth()
    {
        return isByTeam ? 2 : 1;
    }

    @Override
    public Trend trend()
    {
        return Trend.FIXED;
    }

    @Override
    public PlayerPath path()
    {
        return this;
    }
}
