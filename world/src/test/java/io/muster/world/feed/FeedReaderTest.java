package io.muster.world.feed;

import io.muster.codecs.AcknowledgeFeedDecoder;
import io.muster.codecs.FeedAppendedDecoder;
import io.muster.codecs.FeedAppendedEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.world.link.Outbox;
import io.muster.world.link.ReadRefusal;
import io.muster.world.link.SentMessages;
import io.muster.world.sql.DatabaseException;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import static org.junit.jupiter.api.Assertions.assertEquals;

class FeedReaderTest
{
    @Test
    void shouldSkipEntriesThatTheStoreRejectsAndWaitDuringAnOutage()
    {
        final List<RuntimeException> failures = List.of(new ReadRefusal(RefusalCode.STORE_REJECTED),
            new DatabaseException(DatabaseException.Failure.REJECTED, "", null),
            new DatabaseException(DatabaseException.Failure.AWAY, "", null));
        final List<String> warnings = new ArrayList<>();
        final Outbox outbox = new Outbox(() -> {});
        final FeedReader reader = new FeedReader(
            (entry) -> CompletableFuture.failedFuture(failures.get((int)entry.number() - 1)).copy(),
            () -> CompletableFuture.completedFuture(null), outbox, warnings::add);
        final ExpandableArrayBuffer event = new ExpandableArrayBuffer();
        for (int number = 1; number <= failures.size(); number++)
        {
            new FeedAppendedEncoder().wrapAndApplyHeader(event, 0, new MessageHeaderEncoder()).number(number);
            reader.on(new FeedAppendedDecoder().wrapAndApplyHeader(event, 0, new MessageHeaderDecoder()));
        }

        reader.poll(0);

        assertEquals(List.of(2L), SentMessages.of(outbox).stream().map((it) ->
            new AcknowledgeFeedDecoder().wrapAndApplyHeader(it, 0, new MessageHeaderDecoder()).number()).toList());
        assertEquals(2, warnings.size());
    }
}
