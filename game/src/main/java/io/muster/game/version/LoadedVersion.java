package io.muster.game.version;

import io.muster.game.GameType;
import io.muster.game.jar.JarVersion;
import io.muster.game.runner.ServiceSet;
import org.agrona.CloseHelper;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** The games of one version on this node. The library and each wheel hold it, and the last of them frees it. */
public final class LoadedVersion
{
    /** A keyword; 0 for the games on the class path. */
    public final long name;

    /** Names the version in the steps of standbys and saved games; 0 for the games on the class path. */
    public final long checksum;

    final List<GameType> types;

    /** True once the library has let go, so that only instances keep this version. */
    volatile boolean isDropped;
    volatile Map<String, String> configHashes = Map.of();

    private final AtomicInteger holders = new AtomicInteger(1);
    private final JarVersion loader;
    private volatile Runnable onFirstUse = () -> {};

    public LoadedVersion(final long name, final long checksum, final List<GameType> types)
    {
        this.name = name;
        this.checksum = checksum;
        this.types = types;
        loader = types.isEmpty() ? null : JarVersion.of(types.get(0));
    }

    /** Returns the version of the game types of one jar. */
    public static LoadedVersion of(final List<GameType> types)
    {
        return new LoadedVersion(JarVersion.versionOf(types.get(0)), JarVersion.of(types.get(0)).checksum(), types);
    }

    /** Returns the game with a name, or null. */
    public GameType typeOf(final String game)
    {
        for (final GameType type : types)
        {
            if (type.name().equals(game))
            {
                return type;
            }
        }
        return null;
    }

    /** Returns the private copy of the bundle; null without a jar. */
    public Path file()
    {
        return loader == null ? null : loader.file();
    }

    public ServiceSet services()
    {
        return loader == null ? ServiceSet.NONE : loader.services();
    }

    /** Returns by name the hashes of the public balance data, as clients read it. It is empty until they can. */
    public Map<String, String> configHashes()
    {
        return configHashes;
    }

    public boolean isDropped()
    {
        return isDropped;
    }

    void onFirstUse(final Runnable action)
    {
        onFirstUse = action;
    }

    /** Notes that an instance runs this version. Two workers may both be the first. */
    public void use()
    {
        final Runnable action = onFirstUse;
        onFirstUse = () -> {};
        action.run();
    }

    /** Adds a holder. Returns false if the version is freed already. */
    public boolean hold()
    {
        return holders.getAndUpdate((count) -> count == 0 ? 0 : count + 1) > 0;
    }

    /** Removes a holder. After the last one the classes can be unloaded. */
    public void release()
    {
        if (holders.decrementAndGet() == 0)
        {
            close();
        }
    }

    void close()
    {
        CloseHelper.close(loader);
    }
}
