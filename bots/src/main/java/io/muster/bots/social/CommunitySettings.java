package io.muster.bots.social;

/**
 * The settings of a {@link Community}.
 *
 * @param run         a short text that makes the names of this run unique.
 * @param channelRate messages a second in the common channel.
 * @param readers     visitors that only read the common channel.
 * @param durationNs  the planned time of the run.
 * @param hasParties  true if the arena has a queue, which parties need.
 */
public record CommunitySettings(
    String run, int channelRate, int readers, int loginsPerSecond, long durationNs, boolean hasParties)
{
}
