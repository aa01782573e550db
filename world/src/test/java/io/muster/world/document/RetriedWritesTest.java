package io.muster.world.document;

import io.muster.codecs.BooleanType;
import io.muster.codecs.ChangeKind;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.WriteOwnerDecoder;
import io.muster.codecs.WriteOwnerEncoder;
import io.muster.world.link.Outbox;
import io.muster.world.link.ReadRefusal;
import io.muster.world.store.MemoryStore;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The writes of a game that an operator has retried, and that so do not follow their seat. */
class RetriedWritesTest
{
    private static final long ADA = 7;

    private final MemoryStore store = new MemoryStore(() -> 1);

    @Test
    void shouldCreditOnlyAnAccountThatIsKnownToExist()
    {
        retry(CompletableFuture.completedFuture(List.of(ADA)));
        retry(CompletableFuture.failedFuture(new ReadRefusal(RefusalCode.ACCOUNTS_AWAY)));
        assertEquals(Map.of(), store.peek(ADA).balances());

        retry(CompletableFuture.completedFuture(List.of()));
        assertEquals(Map.of("coins", 5L), store.peek(ADA).balances());
    }

    private void retry(final CompletableFuture<List<Long>> missing)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        new WriteOwnerEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .owner(ADA).writer(3).number(4).fence(3).instanceId(9).followsSeat(BooleanType.FALSE)
            .changesCount(1).next().kind(ChangeKind.ADD).delta(5).name("coins").putContents(new byte[]{ 'w' }, 0, 1);
        new NodeRequests(store, new Outbox(() -> {}), UnaryOperator.identity(), (write) -> {},
            (owner) -> CompletableFuture.completedFuture(true), (ids) -> missing)
            .on(new WriteOwnerDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder()));
    }
}
