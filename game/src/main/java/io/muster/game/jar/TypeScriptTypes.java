package io.muster.game.jar;

import io.muster.game.GameType;
import io.muster.game.typed.TypedGameType;
import io.muster.game.typed.wire.Shape;
import io.muster.game.typed.wire.ShapeParser;
import io.muster.game.typed.wire.Values;

import java.util.IdentityHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** The declaration of a typed game as a module of TypeScript. The console calls it by reflection. */
public final class TypeScriptTypes
{
    private static final String INDENT = "    ";
    private static final String TYPESCRIPT = """
        // Written by `muster generate`. Generate it again when the game changes its types.

        import type { TypedGame } from '@muster/client';

        %sexport interface State %s

        export interface Inputs %s

        export interface Events %s

        const game: TypedGame<State, Inputs, Events> = {
            name: %s,
            ticksPerSecond: %s,
            shape: %s
        };

        export default game;
        """;

    /** The names that a type of the game cannot have. */
    private static final String TAKEN = "State|Inputs|Events|TypedGame|ReadonlyArray|ReadonlyMap|[a-z].*";

    /** The named types of format 2. */
    private final Map<Shape, String> names = new IdentityHashMap<>();

    private TypeScriptTypes()
    {
    }

    /** Returns a module of TypeScript, or an empty text for a game of bytes. */
    public static String of(final GameType type)
    {
        return type instanceof TypedGameType<?, ?> typed ? new TypeScriptTypes().moduleOf(typed) : "";
    }

    private String moduleOf(final TypedGameType<?, ?> type)
    {
        final ShapeParser parser = new ShapeParser();
        final Shape game = parser.parse(type.shape().text());
        final Shape state = game.member("state").shape();
        final StringBuilder types = new StringBuilder();
        parser.types().forEach((name, shape) ->
        {
            if (shape != state)
            {
                final String unique = name.matches(TAKEN) ? name + "$" : name;
                final boolean isRecord = shape.kind() == Shape.ValueKind.RECORD && !shape.is(Shape.UNION);
                types.append(isRecord ? "export interface " + unique + " " + typeOf(shape, "") + "\n\n" :
                    "export type " + unique + " = " + typeOf(shape, "") + ";\n\n");
                names.put(shape, unique);
            }
        });
        return String.format(Locale.ROOT, TYPESCRIPT, types, typeOf(state, ""),
            typeOf(game.member("inputs").shape(), ""), typeOf(game.member("events").shape(), ""), quoted(type.name()),
            type.ticksPerSecond(),
            quoted(type.shape().text()) + (type.shape().format() == 2 ? ",\n" + INDENT + "format: 2" : ""));
    }

    private String typeOf(final Shape shape, final String indent)
    {
        return names.containsKey(shape) ? names.get(shape) : switch (shape.kind())
        {
            case BOOL -> "boolean";
            case INT, FLOAT, DOUBLE -> "number";
            case LONG -> "bigint";
            case TEXT -> "string";
            case ENUM -> shape.names().stream().map(TypeScriptTypes::quoted).collect(Collectors.joining(" | "));
            case LIST -> listOf(shape, indent);
            case MAP -> "ReadonlyMap<number, " + typeOf(shape.element(), indent) + ">";
            case RECORD -> shape.is(Shape.UNION) ? unionOf(shape) : shape.members().stream()
                .filter((it) -> !it.shape().is(Shape.HIDDEN) || !it.role().equals("nobody"))
                .map((it) -> indent + INDENT + "readonly " + it.name() + (it.shape().is(Shape.HIDDEN) ? "?: " : ": ") +
                typeOf(it.shape(), indent + INDENT) + ";\n").collect(Collectors.joining("", "{\n", indent + "}"));
        };
    }

    private String listOf(final Shape list, final String indent)
    {
        if (list.is(Shape.DICT))
        {
            return list.element().members().stream().map((it) -> typeOf(it.shape(), indent))
                .collect(Collectors.joining(", ", "ReadonlyMap<", ">"));
        }

        final String element = typeOf(list.element(), indent);
        return list.is(Shape.HIDDEN) ? element : list.is(Shape.OPTIONAL) ? element + " | null" :
            "ReadonlyArray<" + element + ">";
    }

    private String unionOf(final Shape union)
    {
        return union.members().stream().map((it) -> "{ readonly " + Values.TYPE + ": " + quoted(it.name()) + " } & " +
            names.get(it.shape().element())).collect(Collectors.joining("\n" + INDENT + "| "));
    }

    private static String quoted(final String text)
    {
        return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
    }
}
