package io.muster.game.typed.processor;

import java.io.File;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes what the methods of a compiled class use, in the words of Java, for the checks that read sources. The
 * JDK's disassembler reads the files, since the game API has no library for bytecode.
 */
final class KotlinCode
{
    private static final Pattern USE =
        Pattern.compile(": (\\w+) .*// (?:Field|\\w*Method) (?:([\\w/$]+)\\.)?\"?([\\w$<>]+)\"?:(\\S+)");
    private static final Pattern GETTER = Pattern.compile("(?:access\\$)?get([^$]+)(?:\\$c?p)?");

    private final Path folder;
    private final Map<String, List<MethodBody>> bodies = new HashMap<>();
    private final Map<String, String> codes = new HashMap<>();

    /** An instruction that names a member. */
    private record Instruction(String opcode, String owner, String name, String type)
    {
        String text()
        {
            final String simple = owner.replaceAll(".*/", "").replace('$', '.');
            return name.equals("<init>") ? "new " + simple + type : simple + "." + name;
        }

        /** Kotlin's read-only collections have the same types as the others, so only their origin tells them. */
        boolean createsMutable()
        {
            return name.equals("<init>") && owner.startsWith("java/util/") || name.matches("mutable\\w+Of");
        }
    }

    private record MethodBody(boolean isInitializer, List<Instruction> uses)
    {
    }

    /** @param folder has the classes. */
    KotlinCode(final Path folder)
    {
        this.folder = folder;
    }

    /** Returns the code of a top-level class with its nested classes. */
    String of(final String className)
    {
        return codes.computeIfAbsent(className.replace('.', '/'), (type) -> bodiesOf(type).stream()
            .flatMap((body) -> Stream.concat(body.uses.stream().map(Instruction::text),
            body.isInitializer ? Stream.empty() : callsOnFields(body.uses).stream()))
            .collect(Collectors.joining(";\n")));
    }

    /** After a method has read a mutable field, each call on an object of that kind counts as a call on the field. */
    private List<String> callsOnFields(final List<Instruction> uses)
    {
        final List<String> calls = new ArrayList<>();
        for (int i = 0; i < uses.size(); i++)
        {
            final List<Instruction> later = uses.subList(i + 1, uses.size());
            mutableFieldsReadBy(uses.get(i)).forEach((field) -> later.stream()
                .filter((it) -> it.owner.startsWith("java/util/") && kindOf(it.owner).equals(kindOf(field.type)))
                .forEach((it) -> calls.add(field.name + "." + it.name + "()")));
        }
        return calls;
    }

    private List<Instruction> mutableFieldsReadBy(final Instruction read)
    {
        final String name = read.opcode.startsWith("get") ? read.name : GETTER.matcher(read.name).replaceFirst("$1");
        final List<Instruction> fields = new ArrayList<>();
        for (final MethodBody body : bodiesOf(read.owner.replaceFirst("\\$.*", "")))
        {
            for (int i = 1; body.isInitializer && i < body.uses.size(); i++)
            {
                final Instruction use = body.uses.get(i);
                if (use.opcode.startsWith("put") && use.name.equalsIgnoreCase(name) &&
                    body.uses.get(i - 1).createsMutable())
                {
                    fields.add(use);
                }
            }
        }
        return fields;
    }

    private static String kindOf(final String type)
    {
        return type.replaceAll(".*/|;", "").replaceFirst(".*Map$", "Map")
            .replaceFirst(".*(List|Set|Queue|Deque)$", "Collection");
    }

    /** Returns none for a class that is not in the folder. @param type such as {@code games/Meta}. */
    private List<MethodBody> bodiesOf(final String type)
    {
        return bodies.computeIfAbsent(type, (same) ->
        {
            final String name = type.replaceAll(".*/", "");
            final File[] files = new File(folder.toFile(), type).getParentFile()
                .listFiles((parent, file) -> file.equals(name + ".class") || file.startsWith(name + "$"));
            return Stream.of(Objects.requireNonNullElse(files, new File[0])).sorted()
                .flatMap((file) -> Stream.of(disassemble(file).split("\n(?= {2}\\S)")))
                .map((member) -> bodyOf(member, type)).toList();
        });
    }

    /** The disassembler omits the owner of a class's own members, and gives a constructor the name of its class. */
    private static MethodBody bodyOf(final String member, final String type)
    {
        return new MethodBody(member.matches("(?s) *(static \\{}|(public |protected |private )?[\\w.$]+\\().*"),
            USE.matcher(member).results().map((it) -> new Instruction(
                it.group(1), Objects.requireNonNullElse(it.group(2), type), it.group(3), it.group(4))).toList());
    }

    private static String disassemble(final File file)
    {
        final StringWriter text = new StringWriter();
        final PrintWriter out = new PrintWriter(text);
        ToolProvider.findFirst("javap").ifPresent((tool) -> tool.run(out, out, "-p", "-c", file.toString()));
        return text.toString();
    }
}
