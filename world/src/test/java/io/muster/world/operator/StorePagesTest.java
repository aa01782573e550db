package io.muster.world.operator;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.world.store.StoreStatus;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class StorePagesTest
{
    @Test
    void shouldPlanTheNextFreeFileUnlessAnAdditionIsUnfinished()
    {
        assertEquals("sqlite:store-1.db", StorePages.plan(statusOf(0, "sqlite:/d/store.db"), ""));
        assertEquals("sqlite:store-3.db", StorePages.plan(statusOf(0, "sqlite:/d/a.db", "sqlite:/d/store-2.db"), ""));
        assertEquals("sqlite:b.db", StorePages.plan(statusOf(9, "sqlite:/d/a.db", "sqlite:/d/b.db"), ""));
    }

    @Test
    void shouldRequireAValidUrlForAServer()
    {
        final StoreStatus status = statusOf(0, "postgresql://db/muster?user=u");

        assertEquals(ErrorCode.OPTION_INVALID,
            assertThrows(CodedException.class, () -> StorePages.plan(status, "")).error());
        assertEquals(ErrorCode.DATABASE_URL_INVALID,
            assertThrows(CodedException.class, () -> StorePages.plan(status, "db-2")).error());
        assertEquals(ErrorCode.OPTION_INVALID, assertThrows(CodedException.class,
            () -> StorePages.plan(status, "postgresql://db-2/muster?user=u&socketFactory=a.B")).error());
        assertEquals("postgresql://db-2/m?user=class", StorePages.plan(status, "postgresql://db-2/m?user=class"));
    }

    @Test
    void shouldPlanNoShardInCouchbase()
    {
        final StoreStatus status = statusOf(0, "couchbase://db/game?user=u");

        for (final String url : List.of("", "couchbase://db/other?user=u"))
        {
            assertEquals(ErrorCode.STORE_SHARDS_ITSELF,
                assertThrows(CodedException.class, () -> StorePages.plan(status, url)).error());
        }
    }

    private static StoreStatus statusOf(final int slotsToMove, final String... urls)
    {
        return new StoreStatus(1, 0, slotsToMove, IntStream.range(0, urls.length)
            .mapToObj((i) -> new StoreStatus.ShardStatus(i, urls[i], false, null, 0, List.of())).toList(), List.of());
    }
}
