package io.muster.match.expression;

/**
 * A team of a rule set.
 *
 * @param kind its name without the number that a quantity adds.
 * @param side the team that the game sees, from 1, which may consist of several of these.
 */
public record Team(String name, String kind, int side, Limit playersMin, Limit playersMax)
{
    /** Returns its largest size at any age. */
    public int capacity()
    {
        return (int)playersMax.agesMs().stream().mapToDouble(playersMax::atAge).max().orElseThrow();
    }
}
