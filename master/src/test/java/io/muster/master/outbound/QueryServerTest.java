package io.muster.master.outbound;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.ExclusivePublication;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.muster.codecs.ClusterSetting;
import io.muster.codecs.StreamIds;
import io.muster.master.cluster.EncodedCommands;
import io.muster.master.engine.Engine;
import io.muster.master.engine.findrecords.FindRecordsBuilder;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.node.Await;
import io.muster.node.status.Counters;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

class QueryServerTest
{
    private static final String CHANNEL = "aeron:ipc";
    private static final int BATCH = 200;
    private static final long POSITION = 1_024;

    private final MediaDriver driver = MediaDriver.launch(new MediaDriver.Context()
        .aeronDirectoryName(CommonContext.generateRandomDirName())
        .threadingMode(ThreadingMode.SHARED)
        .ipcTermBufferLength(64 * 1024)
        .dirDeleteOnStart(true)
        .dirDeleteOnShutdown(true));
    private final Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
    private final Engine engine =
        new Engine(EngineSettings.DEFAULT
            .with(ClusterSetting.NODES_MAX, 4)
            .with(ClusterSetting.USERS_MAX, 1 << 16)
            .with(ClusterSetting.INSTANCES_MAX, 64)
            .with(ClusterSetting.OUTBOX_BYTES_MAX, 16 * 1024 * 1024)
            .with(ClusterSetting.CREATE_INTERVAL_MS, 0));
    private final OutboundCounters counters = new OutboundCounters(new Counters());
    private final QueryServer server = new QueryServer(
        aeron, new OutboundSettings(1, 0, CHANNEL, 16, TimeUnit.SECONDS.toNanos(60)), engine,
        new NodeChannels(aeron, engine.nodes(), counters), new OperatorQueries(1), counters);
    private final ExclusivePublication client = aeron.addExclusivePublication(CHANNEL, StreamIds.QUERIES);

    @AfterEach
    void close()
    {
        server.close();
        aeron.close();
        driver.close();
    }

    /** Commands wait while queries run: a client with many expensive queries must not stop them. */
    @Test
    void shouldStartNoQueryInACycleThatHasReadManyRecords()
    {
        enterUsers(QueryServer.READS_PER_CYCLE + BATCH);
        final FindRecordsBuilder allUsers = new FindRecordsBuilder("users").equal("seat", 3).by(1, 0);
        final MutableDirectBuffer query = allUsers.encoded(1);
        for (int i = 0; i < 5; i++)
        {
            await(() -> client.offer(query, 0, allUsers.length()) > 0);
        }

        for (int answered = 1; answered <= 5; answered++)
        {
            final int expected = answered;
            await(() ->
            {
                server.poll(POSITION, POSITION, System.nanoTime());
                return counters.queriesAnswered.get() > expected - 1;
            });
            assertEquals(expected, counters.queriesAnswered.get());
        }
    }

    private void enterUsers(final int count)
    {
        final ExpandableArrayBuffer batch = new ExpandableArrayBuffer();
        apply(batch, 1, List.of(EncodedCommands.registerSessionNode("127.0.0.1:9")));
        for (int first = 1; first <= count; first += BATCH)
        {
            apply(batch, first + 1, LongStream.range(first, first + BATCH)
                .mapToObj((id) -> EncodedCommands.userEnter(id, "user-" + id)).toList());
        }
        assertEquals(count, engine.users());
    }

    private void apply(final ExpandableArrayBuffer batch, final long firstCommandSeq, final List<byte[]> commands)
    {
        final int length = EncodedCommands.batch(batch, 7, 1, firstCommandSeq, 0, commands);
        engine.apply(1, firstCommandSeq * POSITION, batch, 0, length);
    }

    private static void await(final BooleanSupplier condition)
    {
        Await.until(60, () -> "the media driver", condition);
    }
}
