package io.muster.game.runner;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One release of a generated saved record, which has numbers and a bag of items with numbers and a constant. */
record GeneratedRelease(
    String name, List<Trait> fields, List<Trait> itemFields, List<Trait> skins, List<String> steps)
{
    /** By each type of a field, the statement of a step that multiplies the field F of the map {@code it} by ten. */
    private static final Map<String, String> SCALINGS = new TreeMap<>(Map.of(
        "long", "it.computeIfPresent(F, (k, v) -> 10 * (Long)v);",
        "double", "if (it.get(F) != null) it.put(F, 10 * (Double)it.get(F));",
        "Optional<Long>", "if (it.get(F) instanceof Long v) it.put(F, 10 * v);",
        "List<Long>", "if (it.get(F) instanceof List l) l.replaceAll(v -> 10 * (Long)v);",
        "Map<String, Long>",
        "if (it.get(F) instanceof Map m) ((Map<?, Long>)m).entrySet().forEach(e -> e.setValue(10 * e.getValue()));"));

    /** A field or a constant. Its id stays the same through renames. */
    record Trait(String id, List<String> names, String type, long unit)
    {
        String name()
        {
            return names.get(names.size() - 1);
        }

        /** Returns the tree for an amount. Zero is the default of each type. */
        Object treeOf(final long amount)
        {
            return switch (type)
            {
                case "long" -> (Object)(amount * unit);
                case "double" -> (Object)(amount * unit / 2.0);
                case "Optional<Long>" -> amount == 0 ? null : (Object)(amount * unit);
                case "List<Long>" -> amount == 0 ? List.of() : List.of(amount * unit);
                default -> amount == 0 ? Map.of() : Map.of("key", amount * unit);
            };
        }

        String source()
        {
            return (names.size() == 1 ? "" : "@Formerly({\"" +
                String.join("\", \"", names.subList(0, names.size() - 1)) + "\"}) ") + type + " " + name();
        }
    }

    /** Returns releases that follow each other, and hotfixes of some of them. */
    static List<GeneratedRelease> historyOf(final String prefix, final Random random)
    {
        GeneratedRelease newest = new GeneratedRelease(prefix, List.of(fieldOf("a", random)),
            List.of(fieldOf("b", random)), List.of(skinOf("RED"), skinOf("BLUE")), List.of());
        final List<GeneratedRelease> all = new ArrayList<>(List.of(newest));
        for (int i = 1; i < 6; i++)
        {
            final boolean isHotfix = random.nextInt(4) == 0;
            all.add(newest.changed(prefix + "_" + i, random, isHotfix));
            newest = isHotfix ? newest : all.get(i);
        }
        return all;
    }

    private GeneratedRelease changed(final String next, final Random random, final boolean isHotfix)
    {
        final GeneratedRelease copy = new GeneratedRelease(next, new ArrayList<>(fields), new ArrayList<>(itemFields),
            new ArrayList<>(skins), new ArrayList<>(steps));
        final int part = random.nextInt(5) / 2;
        final List<Trait> members = List.of(copy.fields, copy.itemFields, copy.skins).get(part);
        final int index = random.nextInt(members.size());
        final Trait old = members.get(index);
        final String name = "m" + next;
        final Consumer<String> addStep = (code) -> copy.steps.add("for (Map<String, Object> it : " +
            (part == 0 ? "List.of(all)" : "(List<Map>)all.get(\"bag\")") + ") { " +
            code.replace("F", '"' + old.names.get(0) + '"') + " }");
        switch (isHotfix ? 0 : random.nextInt(part == 2 ? 4 : 7))
        {
            case 0, 1 -> members.add(part == 2 ? skinOf(name) : fieldOf(name, random));
            case 2 -> members.removeIf((it) -> it == old && members.size() > 1);
            case 3 -> members.set(index,
                new Trait(old.id, Stream.concat(old.names.stream(), Stream.of(name)).toList(), old.type, old.unit));
            case 4 ->
            {
                addStep.accept("it.put(\"" + name + "\", it.get(F));");
                members.set(index, new Trait(old.id, List.of(name), old.type, old.unit));
            }
            case 5 ->
            {
                addStep.accept(SCALINGS.get(old.type));
                members.set(index, new Trait(old.id, old.names, old.type, 10 * old.unit));
            }
            default ->
            {
                addStep.accept("it.put(\"" + name + "\", 0);");
                members.add(new Trait(name, List.of(name), "long", 1));
            }
        }
        return copy;
    }

    private static Trait fieldOf(final String name, final Random random)
    {
        return new Trait(name, List.of(name), List.copyOf(SCALINGS.keySet()).get(random.nextInt(SCALINGS.size())), 1);
    }

    private static Trait skinOf(final String name)
    {
        return new Trait(name, List.of(name), "", 1);
    }

    String source()
    {
        final Function<List<Trait>, String> list =
            (members) -> members.stream().map(Trait::source).collect(Collectors.joining(", "));
        return "@Saved(value = \"doc\", version = " + (steps.size() + 1) + ") record " + name + "(List<Item> bag, " +
            list.apply(fields) + ") { enum Skin { " + list.apply(skins) + " } record Item(String kind, Skin skin, " +
            list.apply(itemFields) + ") { } " + (steps.isEmpty() ? "" : IntStream.range(0, steps.size())
            .mapToObj((i) -> "if (from == " + (i + 1) + ") " + steps.get(i))
            .collect(Collectors.joining(" ", "static void upgrade(int from, Map<String, Object> all) { ", " }"))) +
            "}\n";
    }
}
