package io.muster.game.version;

import io.muster.codecs.Keyword;
import io.muster.game.GameType;
import io.muster.game.engine.EngineType;
import io.muster.game.jar.JarVersion;
import io.muster.game.typed.TypedGameType;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides which games players may create. A game that declares {@link GameType#playersMayCreate} gets what it declares.
 * Otherwise a player must not get for free what the project sells, and must not choose what the project decides.
 */
public final class Creators
{
    private Creators()
    {
    }

    /** True if a game itself declares that players may create it. */
    public static boolean invitesRooms(final GameType type)
    {
        return type.playersMayCreate() && switch (type)
        {
            case TypedGameType<?, ?> typed -> typed.declaresCreators();
            case EngineType engine -> engine.declaresCreators();
            default -> Stream.of(type.getClass().getMethods())
                .anyMatch((it) -> it.getName().equals("playersMayCreate") && it.getDeclaringClass() != GameType.class);
        };
    }

    /** True if the code of a game's jar, or of a jar beside it, may create the game. */
    public static boolean isCreatedByCode(final GameType type, final VersionLibrary library)
    {
        final List<LoadedVersion> all = library.all();
        final Predicate<String> isGame =
            (name) -> library.isRegistered(name) || all.stream().anyMatch((it) -> it.typeOf(name) != null);
        // Another jar with the game is another version of the project, which may have changed its mind.
        return all.stream()
            .filter((it) -> it.typeOf(type.name()) == null ? library.isOwn(it) || isOwn(type, library) :
            it.typeOf(type.name()) == type)
            .flatMap((it) -> it.types.stream().limit(1)).map(JarVersion::of)
            .anyMatch((jar) -> jar != null && jar.created().mayInclude(type.name(), isGame));
    }

    private static boolean isOwn(final GameType type, final VersionLibrary library)
    {
        final LoadedVersion own = library.forNew(type.name(), Keyword.NONE);
        return own != null && own.typeOf(type.name()) == type;
    }
}
