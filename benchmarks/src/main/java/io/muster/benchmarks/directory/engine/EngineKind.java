package io.muster.benchmarks.directory.engine;

import io.muster.benchmarks.redis.RedisServer;

import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The engines that are compared, in the order of the report. */
public enum EngineKind
{
    /** The master's own table. */
    MUSTER("muster", MusterEngine::new, () -> true),
    /** Java collections without an engine. */
    HASH_MAPS("hashMaps", HashMapsEngine::new, () -> true),
    /** A server in another process on this machine. */
    REDIS("redis", RedisEngine::new, RedisServer::isInstalled);

    private final String key;
    private final Supplier<DirectoryEngine> maker;
    private final BooleanSupplier isInstalled;

    EngineKind(final String key, final Supplier<DirectoryEngine> maker, final BooleanSupplier isHere)
    {
        this.key = key;
        this.maker = maker;
        this.isInstalled = isHere;
    }

    /** Returns the name in the JSON result and in the option {@code --engines}. */
    public String key()
    {
        return key;
    }

    /** True if the engine is available on this machine. */
    public boolean isInstalled()
    {
        return isInstalled.getAsBoolean();
    }

    /** Creates an empty engine. */
    public DirectoryEngine make()
    {
        return maker.get();
    }

    /**
     * Returns the engine with a key.
     *
     * @throws IllegalArgumentException with a message for the user.
     */
    public static EngineKind of(final String key)
    {
        for (final EngineKind kind : values())
        {
            if (kind.key.equals(key))
            {
                return kind;
            }
        }
        throw new IllegalArgumentException("there is no engine " + key +
            "; there are muster, hashMaps and redis");
    }
}
