package io.muster.game.typed.processor;

import io.muster.game.typed.wire.Shape;
import io.muster.game.typed.wire.ShapeParser;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;

/** The generated writers and readers of one game, and its named types. */
final class CodecSource
{
    /** Separates the statements of a generated method. */
    static final String LINE = "\n        ";
    static final String UNLESS_NULL = "if (v == null) return;" + LINE;

    final StringBuilder methods = new StringBuilder();

    private final ShapeParser parser = new ShapeParser();
    private final Map<List<?>, String> names = new LinkedHashMap<>();
    private final Map<String, String> definitions = new LinkedHashMap<>();
    private final boolean rewinds;
    private int count;

    CodecSource(final boolean rewinds)
    {
        this.rewinds = rewinds;
    }

    /** A snapshot has objects, so only inputs and past states are read from slots. */
    boolean isRead(final Site site)
    {
        return site.use() == Site.Use.INPUT || rewinds && site.isInState();
    }

    /** Adds a constant, and returns its name. */
    String constant(final String type, final String value)
    {
        methods.append(String.format(Locale.ROOT, "    private static final %s C%d = %s;\n\n", type, count, value));
        return "C" + count++;
    }

    /** Returns the text that stands for a class or an enum, and defines its name. */
    String named(final TypeElement type, final String text)
    {
        final List<?> key = List.of(type, text);
        if (!names.containsKey(key))
        {
            // A sealed class that has objects of its own is both a union and a record.
            String name = (text.startsWith(Shape.UNION) && !type.getModifiers().contains(Modifier.ABSTRACT) ?
                "Any" : "") + type.getSimpleName();
            name = definitions.containsKey(name) ? type.getEnclosingElement().getSimpleName() + name : name;
            while (definitions.containsKey(name))
            {
                name += "_";
            }

            parser.parse("type " + name + " " + text + " bool");
            names.put(key, name);
            definitions.put(name, text);
        }

        return "use " + names.get(key);
    }

    /** Returns the text of a shape after the definitions of the named types. */
    String withTypes(final String text)
    {
        return definitions.entrySet().stream().map((it) -> "type " + it.getKey() + " " + it.getValue() + " ")
            .collect(Collectors.joining()) + text;
    }

    Shape parse(final String text)
    {
        return parser.parse(text);
    }

    Codec add(final Site site, final Object type, final String text, final String write, final String read)
    {
        return add(site, type, text, write, read, "null");
    }

    Codec add(
        final Site site, final Object type, final String text, final String write, final String read, final String zero)
    {
        methods.append(String.format(Locale.ROOT, """
                static void w%1$d(final %2$s v, final int[] s, final int at)
                {
                    %3$s
                }

            """, count, type, write));
        methods.append(!isRead(site) ? "" : String.format(Locale.ROOT, """
                static %2$s r%1$d(final %2$s old, final int[] s, final int at)
                {
                    %3$s
                }

            """, count, type, read));
        return new Codec(count++, text, parse(text), zero, false);
    }
}
