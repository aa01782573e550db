package io.muster.game.limit;

import io.muster.game.limit.ListingIndex.Found;
import io.muster.game.limit.ListingIndex.Spot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ListingIndexTest
{
    private static final int LOTS = 5 * ListingIndex.SCAN_MAX / 2;

    private final ListingIndex index = new ListingIndex();

    @ParameterizedTest
    @ValueSource(longs = { 1, 2, 3 })
    void shouldFindWhatAFilterOfAllOwnersFinds(final long seed)
    {
        final Random random = new Random(Long.getLong("seed", 0) + seed);
        for (int round = 0; round < 100; round++)
        {
            random.ints(20, 0, 300).forEach((id) -> index.put("lot/" + id, random.nextInt(4) == 0 ? null :
                Map.of("price", random.nextLong(20), "kind", random.nextInt(9) == 0 ? "" : random.nextLong(9))));
            final long kind = random.nextLong(10);
            final long least = random.nextLong(20);
            final boolean isDescending = random.nextBoolean();
            final List<Spot> expected = index.all().entrySet().stream()
                .filter((it) -> it.getValue().get("kind").equals(kind) || kind == 0 && it.getValue().containsValue(""))
                .map((it) -> new Spot((Long)it.getValue().get("price"), it.getKey()))
                .filter((it) -> it.number() >= least && it.number() <= least + 9).sorted().toList();

            assertEquals(isDescending ? expected.reversed() : expected, pages(isDescending,
                List.of("kind", List.of(kind)), List.of("price", least, least + 9)).stream()
                .flatMap((it) -> it.places().stream()).toList());
        }
    }

    @Test
    void shouldFindARareValueAndALateRangeOfALargeMarketWithOnePage()
    {
        fill();

        assertEquals(List.of(new Found(List.of(new Spot(LOTS / 2, keyOf(LOTS - 1))), "")),
            pages(false, List.of("level", List.of(LOTS - 1L))));
        assertEquals(List.of(new Found(List.of(), "")), pages(false, List.of("level", List.of(-1L))));
        assertEquals(1, pages(false, List.of("price", LOTS / 2L, Long.MAX_VALUE)).size());
        assertEquals(1, pages(true, List.of("price", Long.MIN_VALUE, 0L)).size());
    }

    @ParameterizedTest
    @ValueSource(booleans = { false, true })
    void shouldEndALongWalkWithACursorThatShowsNoKey(final boolean isDescending)
    {
        fill();

        final List<Found> pages = pages(isDescending, List.of("level", LOTS / 2L, LOTS / 2L + 1));

        assertEquals(3, pages.size());
        assertEquals(2, pages.stream().mapToInt((it) -> it.places().size()).sum());
        assertTrue(pages.stream().noneMatch((it) -> it.next().contains("secret")), pages::toString);
    }

    private void fill()
    {
        LongStream.range(0, LOTS).forEach((i) -> index.put(keyOf(i), Map.of("price", (i + 1) / 2, "level", i)));
    }

    private static String keyOf(final long number)
    {
        return "lot/" + number + "-secret";
    }

    private List<Found> pages(final boolean isDescending, final List<?>... conditions)
    {
        final List<Found> pages = new ArrayList<>();
        while (pages.isEmpty() || !pages.getLast().next().isEmpty())
        {
            pages.add(index.find(Map.of("order", "price", "isDescending", isDescending, "size", 3L, "conditions",
                List.of(conditions), "cursor", pages.isEmpty() ? "" : pages.getLast().next())));
        }
        return pages;
    }
}
