package io.muster.game;

/**
 * The target of a transfer: an area, in which the master chooses the layer, or one instance.
 *
 * @param area       the name of the area, or empty.
 * @param instanceId counts only without an area. {@link Game#handOver} also gets the chosen layer here, or
 *                   the id of a {@link NewInstance}. It is 0 for a new instance that was never created.
 */
public record Destination(String area, long instanceId) implements TransferTarget
{
    /** @throws IllegalArgumentException when the area is neither empty nor 1 to 12 of {@code a-z 0-9 - _ .}. */
    public Destination
    {
        if (!area.isEmpty())
        {
            AttributeSchema.requireWord(area);
        }
    }

    /** Returns the destination for the best layer of an area. */
    public static Destination area(final String name)
    {
        return new Destination(name, 0);
    }

    /** Returns the destination for one instance. */
    public static Destination instance(final long instanceId)
    {
        return new Destination("", instanceId);
    }

    /** Returns the target for a new private instance of a game. */
    public static NewInstance create(final String gameType, final GameParameters parameters)
    {
        return new NewInstance(gameType, parameters);
    }
}
