package io.muster.game.host;

import io.muster.game.GameType;
import io.muster.game.jar.GameJar;
import io.muster.game.jar.JarVersion;
import io.muster.game.jar.JarWatcher;
import io.muster.game.runner.GameTypeValidator;
import io.muster.game.samples.HeroHall;
import io.muster.game.samples.RealmType;
import io.muster.game.samples.TypedArenaType;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.link.NodeRegistration;
import io.muster.node.link.NodeRegistration.GameTypeOffer;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The game types that this node runs: found on the class path and in jars, validated, selected by name. */
public final class GameTypeRegistry
{
    private final List<GameType> types;
    private final List<GameJar> jars;

    private GameTypeRegistry(final List<GameType> types, final List<GameJar> jars)
    {
        this.types = List.copyOf(types);
        this.jars = jars;
    }

    /**
     * Finds the types on the class path.
     *
     * @param names comma-separated; empty: all.
     * @throws CodedException when a type violates the contract of {@link GameType}, or a name is not found.
     */
    public static GameTypeRegistry onClassPath(final String names)
    {
        return withJars(names, "");
    }

    /**
     * Finds the types on the class path and in jars.
     *
     * @param names comma-separated; empty: all.
     * @param files comma-separated; empty: none.
     * @throws CodedException when a type violates the contract of {@link GameType}, a name is not found, or a jar is
     *                        unusable.
     */
    public static GameTypeRegistry withJars(final String names, final String files)
    {
        final List<GameType> found = new ArrayList<>(GameJar.typesOnClassPath());
        final List<GameJar> jars = Stream.of(files.split(",")).map(String::trim).filter((file) -> !file.isEmpty())
            .map((file) -> new GameJar(Path.of(file))).toList();
        jars.forEach((jar) -> found.addAll(jar.types()));
        return of(found, names, jars);
    }

    static GameTypeRegistry of(final List<GameType> found, final String names)
    {
        return of(found, names, List.of());
    }

    private static GameTypeRegistry of(final List<GameType> found, final String names, final List<GameJar> jars)
    {
        final List<GameType> sorted = new ArrayList<>(found);
        sorted.sort(Comparator.comparing(GameType::name));
        for (int i = 0; i < sorted.size(); i++)
        {
            validate(sorted.get(i));
            require(i == 0 || !sorted.get(i - 1).name().equals(sorted.get(i).name()),
                "two game types are named " + sorted.get(i).name());
        }

        final List<GameType> chosen = names.isBlank() ? sorted : new ArrayList<>();
        for (final String name : names.isBlank() ? new String[0] : names.trim().split("\\s*,\\s*"))
        {
            chosen.add(sorted.stream().filter((type) -> type.name().equals(name)).findFirst().orElseThrow(() ->
                invalid("there is no game type " + name + " on the class path; there are " +
                    sorted.stream().map(GameType::name).collect(Collectors.joining(", ")))));
        }
        if (names.isBlank() && chosen.size() > NodeRegistration.GAME_TYPES_MAX)
        {
            // Release 85d26fa had three samples fewer, and a node that was at the limit then must still start.
            chosen.removeIf((type) ->
                type instanceof HeroHall.Type || type instanceof RealmType || type instanceof TypedArenaType);
        }
        require(!chosen.isEmpty(), "there is no game type on the class path");
        require(chosen.size() <= NodeRegistration.GAME_TYPES_MAX,
            "too many game types for one node: " + chosen.size() + ", at most " + NodeRegistration.GAME_TYPES_MAX);
        return new GameTypeRegistry(chosen, jars);
    }

    public List<GameType> types()
    {
        return types;
    }

    /** Returns the registry of some of the types. */
    GameTypeRegistry only(final Predicate<GameType> isKept)
    {
        return new GameTypeRegistry(types.stream().filter(isKept).toList(), jars);
    }

    /** @throws CodedException SETTING_MALFORMED if a setting names a game type that this node does not run. */
    void requireAll(final String setting, final Set<String> typeNames)
    {
        for (final String name : typeNames)
        {
            if (!name.isEmpty() && types.stream().noneMatch((type) -> type.name().equals(name)))
            {
                throw ErrorCode.SETTING_MALFORMED.exception(
                    setting + ": there is no game type " + name + "; there are " + names());
            }
        }
    }

    /** True if new instances would use a version of a jar. */
    boolean hasVersion(final long version)
    {
        return jars.stream().flatMap((jar) -> jar.versions().stream())
            .anyMatch((type) -> JarVersion.checksumOf(type) == version);
    }

    /** Starts to reload jars that are rebuilt. @param onReport receives messages for the operator. */
    public JarWatcher watch(final Consumer<String> onReport)
    {
        return new JarWatcher(jars, onReport);
    }

    /** Returns the types as the node's registration lists them. */
    public List<GameTypeOffer> offers()
    {
        return types.stream()
            .map((type) -> new GameTypeOffer(type.name(), type.seatsMin(), type.seatsMax(), type.startTimeoutMs()))
            .toList();
    }

    /** Returns the comma-separated names, for the ready line and the status page. */
    public String names()
    {
        return types.stream().map(GameType::name).collect(Collectors.joining(","));
    }

    /** Returns the seats that an instance of each type can have, as in {@code arena=1-200,connect-four=2-2}. */
    public String seats()
    {
        return types.stream().map((type) -> type.name() + "=" + type.seatsMin() + "-" + type.seatsMax())
            .collect(Collectors.joining(","));
    }

    private static void validate(final GameType type)
    {
        try
        {
            GameTypeValidator.check(type);
            LeaderboardDeclarations.check(type);
        }
        catch (final IllegalArgumentException ex)
        {
            throw invalid(ex.getMessage());
        }
    }

    private static void require(final boolean condition, final String message)
    {
        if (!condition)
        {
            throw invalid(message);
        }
    }

    private static CodedException invalid(final String message)
    {
        return new CodedException(ErrorCode.SETTING_MALFORMED, "game.types: " + message);
    }
}
