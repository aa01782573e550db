package io.muster.game.version;

import io.muster.codecs.Keyword;
import io.muster.game.GameType;
import io.muster.game.jar.JarVersion;

import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The versions that a node has loaded, and those among them that are its own jars. Thread-safe. */
public final class VersionLibrary implements AutoCloseable
{
    /** Replaced jars stay until the master lists them, also while it is away. Beyond this number the oldest go. */
    private static final int UNLISTED_MAX = 8;

    /** By name, oldest first. */
    private final Map<Long, LoadedVersion> loaded = new LinkedHashMap<>();

    /** For each game of the node's registration, the version that it runs without a deployment. */
    private final Map<String, LoadedVersion> own = new LinkedHashMap<>();

    private final Set<Long> listed = new HashSet<>();
    private final Set<String> withdrawn = new HashSet<>();
    private volatile Consumer<LoadedVersion> onFirstUse = (version) -> {};
    private volatile int changes;

    /** @param types of the node's registration. */
    public VersionLibrary(final List<GameType> types)
    {
        final LoadedVersion builtIn = new LoadedVersion(
            Keyword.NONE, 0, types.stream().filter((type) -> JarVersion.of(type) == null).toList());
        types.forEach((type) -> own.put(type.name(), builtIn));
        types.stream().filter((type) -> JarVersion.of(type) != null)
            .collect(Collectors.groupingBy(JarVersion::of, LinkedHashMap::new, Collectors.toList()))
            .values().forEach((ofJar) -> addOwn(LoadedVersion.of(ofJar)));
    }

    /** Sets the receiver of each version whose first instance starts. It is called by a worker, and must not block. */
    public void onFirstUse(final Consumer<LoadedVersion> receiver)
    {
        onFirstUse = receiver;
    }

    /** Adds a version, unless an equal one is loaded. Returns the one that the library has. */
    public synchronized LoadedVersion add(final LoadedVersion version)
    {
        final LoadedVersion known = loaded.putIfAbsent(version.name, version);
        if (known == null)
        {
            version.onFirstUse(() -> onFirstUse.accept(version));
        }
        else if (known.types != version.types)
        {
            version.release();
        }
        return known == null ? version : known;
    }

    /** Makes a jar of {@code game.jars} the version of those of its games that the node has registered. */
    public synchronized void addOwn(final LoadedVersion jar)
    {
        final LoadedVersion version = add(jar);
        version.types.forEach((type) -> own.replace(type.name(), version));
        final List<Long> unlisted = loaded.values().stream()
            .filter((it) -> !own.containsValue(it) && !listed.contains(it.name)).map((it) -> it.name).toList();
        unlisted.subList(0, Math.max(0, unlisted.size() - UNLISTED_MAX)).forEach(this::drop);
        changes++;
    }

    /** Returns a number that changes with the node's own jars. */
    int changes()
    {
        return changes;
    }

    /** Notes that the master lists a version, which therefore stays until {@link #drop}. */
    synchronized void list(final long name)
    {
        listed.add(name);
    }

    /** Lets go of a version, unless it is an own jar. */
    synchronized void drop(final long name)
    {
        listed.remove(name);
        final LoadedVersion version = loaded.get(name);
        if (version != null && !own.containsValue(version))
        {
            loaded.remove(name);
            version.isDropped = true;
            version.release();
        }
    }

    /** Returns a loaded version, or null. */
    synchronized LoadedVersion get(final long name)
    {
        return loaded.get(name);
    }

    synchronized List<LoadedVersion> all()
    {
        return List.copyOf(loaded.values());
    }

    /** Returns the versions of the games of the node's registration, those of jars first. */
    synchronized List<LoadedVersion> own()
    {
        return own.values().stream().distinct().sorted(Comparator.comparing((it) -> it.name == Keyword.NONE)).toList();
    }

    /** Lets an own game start no new instance. Its saved games and standbys still run. */
    public synchronized void withdraw(final String game)
    {
        withdrawn.add(game);
    }

    synchronized boolean isOwn(final LoadedVersion version)
    {
        return own.containsValue(version);
    }

    /** True for a game of the node's registration. */
    synchronized boolean isRegistered(final String game)
    {
        return own.containsKey(game);
    }

    /** Returns the games of the node's registration. */
    public synchronized List<String> registered()
    {
        return List.copyOf(own.keySet());
    }

    /** Returns the version for a new instance, or null. @param name 0 for the node's own version of the game. */
    public synchronized LoadedVersion forNew(final String game, final long name)
    {
        return name != Keyword.NONE ? loaded.get(name) : withdrawn.contains(game) ? null : own.get(game);
    }

    /** Returns the version with a checksum; otherwise the node's own version of the game, or null. */
    public synchronized LoadedVersion forCopy(final String game, final long checksum)
    {
        return loaded.values().stream().filter((it) -> it.checksum == checksum).findFirst().orElse(own.get(game));
    }

    /** Frees all versions. To be called when no instance runs any more. */
    @Override
    public synchronized void close()
    {
        loaded.values().forEach(LoadedVersion::close);
    }
}
