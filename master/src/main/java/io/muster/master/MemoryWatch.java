package io.muster.master;

import io.muster.master.engine.settings.ClusterSettings;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.settings.SettingsPublisher;
import io.muster.node.error.CodedException;

import java.util.function.Consumer;

/**
 * Compares the memory of this replica with the limits of its log, before the tables fill. The service's thread calls
 * this class.
 * <p>
 * A replica that starts with too little memory stops. A replica that is in service only warns, because one entry of
 * the log must not stop all replicas.
 */
final class MemoryWatch
{
    private final MasterMemory memory;
    private final EngineSettings configured;
    private final Consumer<String> warnings;
    private int checkedLevel = FeatureLevel.FIRST;
    private long checkedChanges;

    /** @param configured the limits of this replica's settings file. */
    MemoryWatch(final MasterMemory memory, final EngineSettings configured, final Consumer<String> warnings)
    {
        this.memory = memory;
        this.configured = configured;
        this.warnings = warnings;
    }

    /** @throws CodedException if neither the limits of the file nor those of the log fit at a new feature level. */
    void onApplied(final ClusterSettings settings)
    {
        final int level = settings.level().inForce();
        if (level != checkedLevel)
        {
            checkedLevel = level;
            if (memory.shortage(configured, level).isPresent())
            {
                memory.require(settings.inForce(), level);
            }
        }
    }

    /** @throws CodedException if this replica reaches the end of the log with too little memory. */
    void onTick(final long ageMs, final ClusterSettings settings)
    {
        if (ageMs > SettingsPublisher.RECENT_MS || settings.changes() == checkedChanges)
        {
            return;
        }
        final boolean isStarting = checkedChanges == 0;
        checkedChanges = settings.changes();
        try
        {
            memory.require(settings.inForce(), settings.level().inForce());
        }
        catch (final CodedException shortage)
        {
            if (isStarting)
            {
                throw shortage;
            }
            warnings.accept(shortage.getMessage());
        }
    }
}
