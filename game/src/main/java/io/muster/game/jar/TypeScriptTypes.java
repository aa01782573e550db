package io.muster.game.jar;

import io.muster.game.GameType;
import io.muster.game.typed.TypedGameType;
import io.muster.game.typed.wire.Shape;

import java.util.Locale;
import java.util.stream.Collectors;

/** The declaration of a typed game as a module of TypeScript. The console calls it by reflection. */
public final class TypeScriptTypes
{
    private static final String INDENT = "    ";
    private static final String TYPESCRIPT = """
        // Written by `muster generate`. Generate it again when the game changes its types.

        import type { TypedGame } from '@muster/client';

        export interface State %s

        export interface Inputs %s

        export interface Events %s

        const game: TypedGame<State, Inputs, Events> = {
            name: %s,
            ticksPerSecond: %s,
            shape: %s
        };

        export default game;
        """;

    private TypeScriptTypes()
    {
    }

    /** Returns a module of TypeScript, or an empty text for a game of bytes. */
    public static String of(final GameType type)
    {
        if (!(type instanceof TypedGameType<?, ?> typed))
        {
            return "";
        }

        return String.format(Locale.ROOT, TYPESCRIPT, typeOf(typed.shape().state(), ""),
            typeOf(typed.shape().inputs(), ""), typeOf(typed.shape().events(), ""), quoted(type.name()),
            type.ticksPerSecond(), quoted(typed.shape().text()));
    }

    private static String typeOf(final Shape shape, final String indent)
    {
        return switch (shape.kind())
        {
            case BOOL -> "boolean";
            case INT, FLOAT, DOUBLE -> "number";
            case LONG -> "bigint";
            case TEXT -> "string";
            case ENUM -> shape.names().stream().map(TypeScriptTypes::quoted).collect(Collectors.joining(" | "));
            case LIST -> "ReadonlyArray<" + typeOf(shape.element(), indent) + ">";
            case MAP -> "ReadonlyMap<number, " + typeOf(shape.element(), indent) + ">";
            case RECORD -> shape.members().stream()
                .map((it) -> indent + INDENT + "readonly " + it.name() + ": " + typeOf(it.shape(), indent + INDENT))
                .map((line) -> line + ";\n").collect(Collectors.joining("", "{\n", indent + "}"));
        };
    }

    private static String quoted(final String text)
    {
        return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
    }
}
