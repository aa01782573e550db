package io.muster.master.settings;

import io.muster.master.engine.settings.EngineSettings;

/**
 * The limits and timeouts that the log has, as this replica has applied it.
 *
 * @param changes how many entries of the log have changed them.
 */
public record SettingsInForce(EngineSettings values, long changes, int featureLevel)
{
}
