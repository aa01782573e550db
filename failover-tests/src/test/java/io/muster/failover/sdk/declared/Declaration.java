package io.muster.failover.sdk.declared;

import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Generates the source of a typed game from a seed. Each fourth game is large: it has
 * thousands of entities, and a shape of several pieces.
 */
public final class Declaration
{
    static final int CELL = 10;
    static final int SEATS = 3;

    private static final List<String> SCALARS =
        List.of("boolean", "byte", "short", "int", "long", "float", "double", "String");
    private static final List<String> BOXED = List.of("Boolean", "Short", "Integer", "Long", "Double", "String");
    private static final List<String> SPECTATORS = List.of("ALL", "NEAR", "NONE");

    private final StringBuilder types = new StringBuilder();
    private final Random random;
    private final int seed;
    private int count;

    private enum FieldPlace
    {
        STATE, OWNED, MESSAGE
    }

    private Declaration(final int seed)
    {
        this.seed = seed;
        random = new Random(seed * 7_919L);
    }

    /** Returns the source of the class {@code G} and the seed. */
    public static String of(final int seed)
    {
        return new Declaration(seed).source();
    }

    static boolean isLarge(final int seed)
    {
        return seed % 4 == 0;
    }

    static String spectatorsSee(final int seed)
    {
        return SPECTATORS.get(seed / 2 % SPECTATORS.size());
    }

    private String source()
    {
        final boolean isShared = seed % 5 == 0;
        final String wide = IntStream.range(0, isLarge(seed) ? 150 : 0)
            .mapToObj((i) -> "int wide" + i + "; ").collect(Collectors.joining());
        final String mob = isLarge(seed) ? "" : fields(isShared ? FieldPlace.STATE : FieldPlace.OWNED, 2, 3, false);
        final String world = fields(FieldPlace.STATE, isShared ? 1 : 0, 10, false);
        final String event = fields(FieldPlace.MESSAGE, 2, 2, true);
        return String.format(Locale.ROOT, """
            package games.declared;

            import io.muster.game.typed.*;
            import java.util.*;

            @Rules(name = "g%1$d", seatsMax = %2$d, spectatorsMax = 1, rewindTicks = %3$d,
                spectatorsSee = Rules.Spectators.%4$s)
            public final class G%1$d extends TypedGame<G%1$d.World>
            {
            %5$s
                static final class Mob { float x; int y; @Owner int seat; int hops; %6$s }
                static final class World { %7$s @Max(%8$d) final Entities<Mob> mobs = new Entities<>(); %9$s }
                record Told(%10$s) implements TypedEvent { }
            }
            """, seed, SEATS, seed % 2, spectatorsSee(seed), types, mob,
            isShared || seed % 8 == 4 ? "" : "@Near(" + CELL + ")", !isLarge(seed) ? 12 : 10_000,
            world + wide, event);
    }

    private String fields(final FieldPlace place, final int depth, final int fieldsMax, final boolean isRecord)
    {
        final boolean getsOwner = place == FieldPlace.STATE && depth == 1 && seed % 5 != 0 && random.nextBoolean();
        final FieldPlace inner = getsOwner ? FieldPlace.OWNED : place;
        final String separator = isRecord ? ", " : "; ";
        return (getsOwner ? "@Owner int seat" + separator : "") + IntStream.range(0, 1 + random.nextInt(fieldsMax))
            .mapToObj((i) -> audience(inner) + field(inner, depth) + " f" + i)
            .collect(Collectors.joining(separator, "", isRecord ? "" : ";"));
    }

    private String audience(final FieldPlace place)
    {
        final int roll = random.nextInt(8);
        return place == FieldPlace.MESSAGE || roll > (place == FieldPlace.OWNED ? 4 : 0) ? "" :
            "@SeenBy(SeenBy.Audience." + (roll == 0 ? "NOBODY" : roll < 3 ? "OWNER" : "TEAM") + ") ";
    }

    /** Returns the annotations and the type of a field. */
    private String field(final FieldPlace place, final int depth)
    {
        final String max = "@Max(" + (2 + random.nextInt(3)) + ") ";
        return switch (random.nextInt(depth > 2 ? 2 : 14))
        {
            case 0, 1 -> pick(SCALARS);
            case 2 -> value(place, depth);
            case 3 -> max + "List<" + value(place, depth) + ">";
            case 4 -> max + (random.nextBoolean() ? pick(SCALARS) : value(place, depth)) + "[]";
            case 5 -> max + "Entities<" + value(place, depth) + ">";
            case 6 -> depth == 0 ? "@Max(100) List<" + pick(BOXED) + ">" : "@Max(8) String";
            case 7, 8 -> max + pick(List.of("HashMap", "TreeMap", "Map")) + "<" +
                pick(List.of("Integer", "Long", "String", constants())) + ", " + value(place, depth) + ">";
            case 9 -> max + pick(List.of("HashSet<Integer>", "TreeSet<String>", "Deque<Long>"));
            case 10 -> "Optional<" + value(place, depth) + ">";
            case 11 -> "@MayBeNull " + (random.nextBoolean() ? value(place, depth) : max + value(place, depth) + "[]");
            case 12 -> union(place, depth);
            default -> place == FieldPlace.MESSAGE ? "int" :
                "@IdIn(\"mobs\") " + (random.nextBoolean() ? "Mob" : max + "List<Mob>");
        };
    }

    private String value(final FieldPlace place, final int depth)
    {
        return switch (random.nextInt(5))
        {
            case 0 -> pick(BOXED);
            case 1 -> constants();
            case 2, 3 -> object("T", "", place, depth);
            default -> union(place, depth);
        };
    }

    private String constants()
    {
        types.append("    enum E").append(count).append(" { K0, K1, K2 }\n");
        return "E" + count++;
    }

    private String object(final String prefix, final String parent, final FieldPlace place, final int depth)
    {
        final String name = prefix + count++;
        final boolean isRecord = random.nextBoolean();
        final String fields = fields(place, depth + 1, 3, isRecord);
        types.append(isRecord ? "    record " + name + "(" + fields + ")" + parent + " { }\n" :
            "    static final class " + name + parent + " { " + fields + " }\n");
        return name;
    }

    private String union(final FieldPlace place, final int depth)
    {
        final String name = "U" + count++;
        types.append("    sealed interface ").append(name).append(" { }\n");
        IntStream.range(0, 2).forEach((i) -> object("V", " implements " + name, place, depth));
        return name;
    }

    private String pick(final List<String> choices)
    {
        return choices.get(random.nextInt(choices.size()));
    }
}
