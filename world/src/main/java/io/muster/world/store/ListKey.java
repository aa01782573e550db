package io.muster.world.store;

/**
 * Identifies an ordered list.
 *
 * @param name a short constant of the feature that uses the list, such as {@code inbox}.
 */
public record ListKey(long owner, String name)
{
}
