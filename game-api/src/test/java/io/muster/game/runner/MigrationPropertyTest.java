package io.muster.game.runner;

import io.muster.game.Document;
import io.muster.game.runner.GeneratedRelease.Trait;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Takes generated records through releases, rollbacks, hotfixes and writes. Each release sees exactly what the player
 * owns, or is refused. {@code -Dmigration.seeds=N} runs more seeds.
 */
class MigrationPropertyTest
{
    private static final int SEEDS = Integer.getInteger("migration.seeds", 12);
    private static final int PLAYERS = 10;
    private static final int WRITES = 15;

    /** The player or an item, with its amounts by the ids of their fields. */
    private record Owned(String kind, String skin, Map<String, Long> amounts, List<Owned> bag)
    {
        Owned copy()
        {
            return new Owned(
                kind, skin, new HashMap<>(amounts), new ArrayList<>(bag.stream().map(Owned::copy).toList()));
        }
    }

    @Test
    void shouldKeepEachValueOrRefuseTheStep(@TempDir final Path folder) throws IOException
    {
        final List<List<GeneratedRelease>> histories = IntStream.range(0, SEEDS)
            .mapToObj((seed) -> GeneratedRelease.historyOf("S" + seed, new Random(seed))).toList();
        final ClassLoader loader = new CompiledProject(folder).load(histories.stream().flatMap(List::stream)
            .map(GeneratedRelease::source).collect(Collectors.joining()));

        final int written = IntStream.range(0, SEEDS * PLAYERS)
            .map((player) -> play(histories.get(player / PLAYERS), loader, new Random(player))).sum();

        assertTrue(written > SEEDS * PLAYERS * WRITES / 2, "most writes are refused; stored are " + written);
    }

    /** Returns the number of writes that were not refused. */
    private static int play(final List<GeneratedRelease> history, final ClassLoader loader, final Random random)
    {
        String writer = "";
        int written = 0;
        Owned player = new Owned("", "", new HashMap<>(), new ArrayList<>());
        Document document = null;
        int steps = 0;
        for (int i = 0; i < WRITES; i++)
        {
            final GeneratedRelease release = history.get(random.nextInt(Math.min(history.size(), 1 + i / 2)));
            final Class<?> record = CompiledProject.classOf(loader, release.name());
            final String story = writer + (document == null ? "" : document.text()) + "\n" + release.source();
            boolean mayBeRefused = release.steps().size() < steps;
            try
            {
                assertEquals(valueOf(player, release, record), SavedDocuments.read(record, document), story);
                mayBeRefused = true;
                final Owned changed = change(player.copy(), release, random);
                document =
                    CompiledProject.documentOf(SavedDocuments.write(valueOf(changed, release, record), document));
                player = changed;
                steps = Math.max(steps, release.steps().size());
                writer = release.source();
                written++;
            }
            catch (final SavedDocuments.Unreadable ex)
            {
                assertTrue(mayBeRefused, story + ex);
            }
        }
        return written;
    }

    private static Owned change(final Owned player, final GeneratedRelease release, final Random random)
    {
        final List<Owned> seen = player.bag.stream().filter((it) -> skinOf(it, release) != null).toList();
        final List<Owned> before = List.copyOf(player.bag);
        player.bag.retainAll(seen);
        final Owned chosen = seen.isEmpty() ? null : oneOf(seen, random);
        final String field = oneOf(release.itemFields(), random).id();
        final Owned added = new Owned(oneOf(List.of("axe", "bow", "cap"), random), oneOf(release.skins(), random).id(),
            new HashMap<>(Map.of(field, (long)random.nextInt(3))), List.of());
        player.amounts.put(oneOf(release.fields(), random).id(), (long)random.nextInt(5));
        switch (chosen == null ? 0 : random.nextInt(7))
        {
            case 0, 1 -> player.bag.add(added);
            case 2 -> chosen.amounts.merge(field, 1L, Long::sum);
            case 3 -> seen.forEach((it) -> it.amounts.merge(field, 1L, Long::sum));
            case 4 -> player.bag.removeIf((it) -> it == chosen);
            case 5 -> player.bag.replaceAll((it) -> it == chosen && !it.kind.equals(added.kind) ? added : it);
            default ->
            {
                chosen.amounts.merge(field, 1L, Long::sum);
                player.bag.add(added);
            }
        }
        // An item that this release cannot see keeps its index.
        IntStream.range(0, before.size()).filter((i) -> skinOf(before.get(i), release) == null)
            .forEach((i) -> player.bag.add(Math.min(i, player.bag.size()), before.get(i)));
        return player;
    }

    private static Record valueOf(final Owned player, final GeneratedRelease release, final Class<?> record)
    {
        final List<Object> bag = player.bag.stream().filter((it) -> skinOf(it, release) != null)
            .map((it) -> treeOf(it, release.itemFields(), Map.of("kind", it.kind, "skin", skinOf(it, release))))
            .toList();
        return (Record)JsonValues.STRICT.valueOf(treeOf(player, release.fields(), Map.of("bag", bag)), record, "");
    }

    private static Object treeOf(final Owned owned, final List<Trait> fields, final Map<String, Object> others)
    {
        final Map<String, Object> members = new HashMap<>(others);
        fields.forEach((it) -> members.put(it.name(), it.treeOf(owned.amounts.getOrDefault(it.id(), 0L))));
        return members;
    }

    private static String skinOf(final Owned item, final GeneratedRelease release)
    {
        return release.skins().stream().filter((it) -> it.id().equals(item.skin)).map(Trait::name)
            .findAny().orElse(null);
    }

    private static <T> T oneOf(final List<T> all, final Random random)
    {
        return all.get(random.nextInt(all.size()));
    }
}
