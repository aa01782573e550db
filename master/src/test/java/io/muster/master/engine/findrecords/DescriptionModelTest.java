package io.muster.master.engine.findrecords;

import io.muster.codecs.ClusterSetting;
import io.muster.codecs.RefusalCode;
import io.muster.master.engine.Engine;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Compares queries of described instances in an engine with a map. */
class DescriptionModelTest
{
    private static final List<String> MAPS = List.of("dust", "aztec", "nuke");
    private static final List<String> TAGS = List.of("ranked", "fresh", "private");

    /** The attributes and tags of an instance; null for an attribute that is not set. */
    private record Described(String map, Long rating, List<String> tags)
    {
        String[] texts()
        {
            final List<String> texts = new ArrayList<>();
            if (map != null)
            {
                texts.add("map=" + map);
            }
            if (rating != null)
            {
                texts.add("rating=" + rating);
            }
            tags.forEach((tag) -> texts.add("#" + tag));
            return texts.toArray(String[]::new);
        }
    }

    private final TestLog log = new TestLog(TestLog.SETTINGS
        .with(ClusterSetting.USERS_MAX, 2_000)
        .with(ClusterSetting.INSTANCES_MAX, 100)
        .with(ClusterSetting.OUTBOX_BYTES_MAX, 1 << 20)
        .with(ClusterSetting.LEASE_MS, 1_000_000)
        .with(ClusterSetting.GRACE_MS, 1_000_000)
        .with(ClusterSetting.START_TIMEOUT_MS, 1_000_000)
        .with(ClusterSetting.CREATE_INTERVAL_MS, 0));
    private final TestNode session = TestNode.session(log, 1).up();
    private final TestNode game = TestNode.game(log, 2, 100, "arena").up();
    private final Map<Long, Described> model = new TreeMap<>();
    private long created;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldFindInstancesByTheirLatestAttributes(final long seed)
    {
        final SplittableRandom random = new SplittableRandom(seed);
        game.exchange((it) -> it.declare("arena", "map:word", "rating:number", "#ranked", "#fresh", "#private"));
        Engine engine = log.engine();
        for (int i = 0; i < 1_500; i++)
        {
            step(random);
            engine = i == 700 ? log.addRestoredReplica() : engine;
            findAndCompare(random, engine, "seed " + seed + ", step " + i);
        }
    }

    private void step(final SplittableRandom random)
    {
        final int choice = random.nextInt(10);
        if (choice < 3 && model.size() < 90)
        {
            created++;
            session.exchange((it) -> it.enter(created, created, "user-" + created).create(created, 1, "arena", 0));
            game.exchange((it) -> it.started(created));
            model.put(created, new Described(null, null, List.of()));
        }
        else if (!model.isEmpty())
        {
            final long id = List.copyOf(model.keySet()).get(random.nextInt(model.size()));
            if (choice == 9)
            {
                game.exchange((it) -> it.ended(id));
                model.remove(id);
            }
            else
            {
                model.put(id, new Described(
                    random.nextInt(4) == 0 ? null : MAPS.get(random.nextInt(3)),
                    random.nextInt(4) == 0 ? null : (long)random.nextInt(-50, 50),
                    TAGS.stream().filter((tag) -> random.nextInt(3) == 0).toList()));
                game.exchange((it) -> it.describe(id, model.get(id).texts()));
            }
        }
    }

    private void findAndCompare(final SplittableRandom random, final Engine engine, final String message)
    {
        final FindRecordsBuilder find = new FindRecordsBuilder("instances").of("arena");
        Predicate<Described> expected = (it) -> true;
        if (random.nextBoolean())
        {
            final String map = MAPS.get(random.nextInt(3));
            find.equal("map", map);
            expected = expected.and((it) -> map.equals(it.map));
        }
        if (random.nextBoolean())
        {
            final long low = random.nextInt(-60, 40);
            final long high = low + random.nextInt(60);
            find.range("rating", low, high);
            expected = expected.and((it) -> it.rating != null && it.rating >= low && it.rating <= high);
        }
        if (random.nextBoolean())
        {
            final String tag = TAGS.get(random.nextInt(3));
            find.tagged(tag);
            expected = expected.and((it) -> it.tags.contains(tag));
        }
        Comparator<Long> order = Comparator.naturalOrder();
        find.orderBy("id");
        if (random.nextBoolean())
        {
            find.orderBy("rating");
            expected = expected.and((it) -> it.rating != null);
            order = Comparator.<Long>comparingLong((id) -> model.get(id).rating).thenComparing(order);
        }
        final Predicate<Described> all = expected;
        assertEquals(
            model.keySet().stream().filter((id) -> all.test(model.get(id))).sorted(order).toList(),
            pagesOf(engine, find.limit(1 + random.nextInt(20))), message);
    }

    private List<Long> pagesOf(final Engine engine, final FindRecordsBuilder find)
    {
        final List<Long> ids = new ArrayList<>();
        QueryResult page;
        do
        {
            page = QueryResult.of(engine, find, log.position());
            assertEquals(RefusalCode.NONE, page.code);
            page.rows.forEach((row) -> ids.add(Long.parseLong(row.substring(0, row.indexOf(' ')))));
            page.next(find);
        }
        while (page.hasMore);
        return ids;
    }
}
