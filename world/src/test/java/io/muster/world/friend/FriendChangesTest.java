package io.muster.world.friend;

import io.muster.codecs.FriendAction;
import io.muster.codecs.FriendRelation;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.FriendLimits;
import io.muster.world.link.Outbox;
import io.muster.world.store.MemoryStore;
import org.junit.jupiter.api.Test;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;

import static io.muster.codecs.FriendAction.ACCEPT;
import static io.muster.codecs.FriendAction.BLOCK;
import static io.muster.codecs.FriendAction.REMOVE;
import static io.muster.codecs.FriendAction.REQUEST;
import static io.muster.codecs.FriendAction.UNBLOCK;
import static org.junit.jupiter.api.Assertions.assertEquals;

class FriendChangesTest
{
    private final ArrayDeque<Runnable> operations = new ArrayDeque<>();
    private final MemoryStore store = new MemoryStore(() -> 1, operations::add, 1);
    private final FriendLists lists = new FriendLists(store);
    private final FriendChanges changes = new FriendChanges(store, new Outbox(() -> {}));

    @Test
    void shouldShowBothSidesTheSameAfterACrashAtEachStep()
    {
        final List<Boolean> outcomes = new ArrayList<>();
        for (long steps = 0, low = 1; steps <= 6; steps++, low += 2)
        {
            change(low + 1, REQUEST, low);
            new FriendPairs(store).apply(new FriendChange(low, low + 1, ACCEPT, 0, 0));
            LongStream.range(0, steps).forEach((step) -> operations.remove().run());
            operations.clear();

            outcomes.add(await(lists.friendsOf(low)).contains(low + 1));
            assertEquals(outcomes.get((int)steps), await(lists.friendsOf(low + 1)).contains(low));
        }
        assertEquals(List.of(false, false, false, false, true, true, true), outcomes);
    }

    @Test
    void shouldMakeOneFriendshipOfRequestsThatCrossOnTwoNodes()
    {
        final CompletableFuture<Void> other = new FriendPairs(store).apply(new FriendChange(2, 1, REQUEST, 0, 0));
        assertEquals(RefusalCode.NONE, change(1, REQUEST, 2));
        await(other);

        assertEquals(Map.of(2L, FriendRelation.FRIEND), await(lists.relationsOf(1)));
        assertEquals(Map.of(1L, FriendRelation.FRIEND), await(lists.relationsOf(2)));
    }

    @Test
    void shouldRefuseTheFriendBeyondTheLimitBothWays()
    {
        change(900, REQUEST, 1);
        for (long id = 2; id < 2 + FriendLimits.FRIENDS_MAX; id++)
        {
            change(id, REQUEST, 1);
            change(1, ACCEPT, id);
        }

        assertEquals(RefusalCode.FRIENDS_FULL, change(1, ACCEPT, 900));
        assertEquals(RefusalCode.FRIENDS_FULL, change(1, REQUEST, 901));
        assertEquals(RefusalCode.OTHER_FRIENDS_FULL, change(901, REQUEST, 1));
        assertEquals(FriendLimits.FRIENDS_MAX, await(lists.friendsOf(1)).size());
    }

    @Test
    void shouldRefuseAWithdrawnRequestAndIgnoreALateCall()
    {
        change(1, REQUEST, 2);
        change(1, REMOVE, 2);
        assertEquals(RefusalCode.FRIEND_REQUEST_UNKNOWN, change(2, ACCEPT, 1));

        await(changes.apply(new FriendChange(2, 1, BLOCK, 7, 1)));
        assertEquals(RefusalCode.FRIEND_BLOCKED, change(2, REQUEST, 1));
        await(changes.apply(new FriendChange(2, 1, UNBLOCK, 7, 2)));
        await(changes.apply(new FriendChange(2, 1, BLOCK, 7, 1)));
        assertEquals(Map.of(), await(lists.relationsOf(2)));
    }

    @Test
    void shouldRemoveADeletedAccountFromAllLists()
    {
        change(1, REQUEST, 2);
        change(2, ACCEPT, 1);
        change(2, REQUEST, 3);

        await(changes.removeAll(2).thenCompose((ignored) -> store.erase(2)));

        assertEquals(Map.of(), await(lists.relationsOf(1)));
        assertEquals(Map.of(), await(lists.relationsOf(3)));
        assertEquals(RefusalCode.ACCOUNT_UNKNOWN, change(1, REQUEST, 2));
    }

    private RefusalCode change(final long accountId, final FriendAction action, final long otherId)
    {
        return await(changes.apply(new FriendChange(accountId, otherId, action, 0, 0))
            .handle((ignored, failure) -> failure == null ? RefusalCode.NONE : FriendRefusal.codeOf(failure)));
    }

    private <T> T await(final CompletableFuture<T> result)
    {
        while (!result.isDone())
        {
            operations.remove().run();
        }
        return result.join();
    }
}
