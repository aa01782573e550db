package io.muster.game.host;

import io.muster.game.GameType;
import io.muster.game.jar.GameJar;
import io.muster.game.jar.JarWatcher;
import io.muster.game.runner.GameTypeValidator;
import io.muster.game.samples.HeroHall;
import io.muster.game.samples.RealmType;
import io.muster.game.samples.TypedArenaType;
import io.muster.game.version.Declarations;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.link.NodeRegistration;
import io.muster.node.link.NodeRegistration.GameTypeOffer;
import io.muster.node.text.JarList;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
        final List<GameJar> jars = JarList.of(files).stream().map(GameJar::new).toList();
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
        // The samples have common names, such as lobby, so a project's game takes the place of a sample.
        final List<GameType> own = found.stream().filter((type) -> !SampleSwitch.isSample(type)).toList();
        sorted.removeIf((type) -> SampleSwitch.isSample(type) && has(own, type));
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

    /**
     * Checks the names in a setting. A node without jars may get any game from a deployment.
     *
     * @throws CodedException SETTING_MALFORMED if a setting names a game type that this node does not run.
     */
    void requireAll(final String setting, final Set<String> typeNames)
    {
        for (final String name : jars.isEmpty() ? Set.<String>of() : typeNames)
        {
            if (!name.isEmpty() && types.stream().noneMatch((type) -> type.name().equals(name)))
            {
                throw ErrorCode.SETTING_MALFORMED.exception(
                    setting + ": there is no game type " + name + "; there are " + names());
            }
        }
    }

    /** @throws CodedException GAME_JAR_UNUSABLE unless this node can run the games of a version. */
    void checkVersion(final List<GameType> games, final boolean hasSpool)
    {
        checkVersion(games);
        if (!hasSpool && games.stream().anyMatch((game) -> game.usesStore() && has(types, game)))
        {
            throw ErrorCode.GAME_JAR_UNUSABLE.exception(
                "a game uses the store, but none of game.types did at the start; start the node without that setting");
        }
    }

    /** @throws CodedException GAME_JAR_UNUSABLE unless the games of one jar can be a version. */
    public static void checkVersion(final List<GameType> games)
    {
        try
        {
            final List<GameType> others = new ArrayList<>();
            for (final GameType game : games)
            {
                if (has(others, game))
                {
                    throw new IllegalArgumentException("two games have the name " + game.name());
                }
                Declarations.checkLeaderboards(game);
                others.add(game);
            }
            if (games.size() > NodeRegistration.GAME_TYPES_MAX)
            {
                throw new IllegalArgumentException("a jar has at most " + NodeRegistration.GAME_TYPES_MAX + " games");
            }
        }
        catch (final IllegalArgumentException ex)
        {
            throw ErrorCode.GAME_JAR_UNUSABLE.exception(ex.getMessage(), ex);
        }
    }

    private static boolean has(final List<GameType> all, final GameType game)
    {
        return all.stream().anyMatch((type) -> type.name().equals(game.name()));
    }

    /** Returns this registry with the games of deployed versions, each in place of a game with its name. */
    GameTypeRegistry with(final List<GameType> deployed)
    {
        final Map<String, GameType> all = new LinkedHashMap<>();
        Stream.concat(types.stream(), deployed.stream()).forEach((type) -> all.put(type.name(), type));
        return new GameTypeRegistry(List.copyOf(all.values()), jars);
    }

    /** Starts to reload jars that are rebuilt. The parameters are those of {@link JarWatcher}. */
    public JarWatcher watch(final Consumer<List<GameType>> onLoaded, final Consumer<String> onReport)
    {
        return new JarWatcher(jars, onLoaded, onReport);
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
            Declarations.checkLeaderboards(type);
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
