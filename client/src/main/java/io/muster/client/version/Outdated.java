package io.muster.client.version;

/**
 * A version for new instances that the announced types do not fit.
 *
 * @param reason names the first field that does not fit.
 */
public record Outdated(String game, String version, String reason)
{
}
