package io.muster.node.link;

import io.muster.codecs.CellKind;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.QueryExplainedEncoder;
import io.muster.codecs.QueryRefusedEncoder;
import io.muster.codecs.RecordsFoundEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.UserFoundEncoder;
import io.muster.codecs.fuzz.FrameMutator;
import io.muster.node.AeronFixture;
import io.muster.node.TestPorts;
import io.muster.node.capture.Capture;
import io.muster.node.machine.Preflight;
import io.muster.node.status.Counters;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.nio.ByteOrder;

import static io.muster.codecs.frame.MusterFrames.FRAMES;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

/** A mutated result never throws, and the listener gets only complete results of pending queries. */
class QueryClientFuzzTest implements QueryListener
{
    private static final int RESULTS = 300_000;
    /** No change of three bytes turns another field into this id. */
    private static final long QUERY_ID = 0x1122_3344_5566_7788L;

    private final FrameMutator mutator = new FrameMutator();
    private final AeronFixture fixture = new AeronFixture();
    private final Counters counters = new Counters();
    private final QueryClient queries = new QueryClient(
        RecordingNode.settings("master.members", "0=127.0.0.1:" + TestPorts.freeBlock()), fixture.aeron,
        "127.0.0.1:" + Preflight.resolveUdpPort("127.0.0.1", 0), this, counters, Capture.DISABLED.createRing());
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private boolean isPending;
    private int received;

    @AfterEach
    void stop()
    {
        CloseHelper.closeAll(queries, fixture);
    }

    @Test
    void shouldSurviveAnyResult()
    {
        for (int i = 0; i < RESULTS; i++)
        {
            isPending = isPending || queries.send(buffer, 0, Long.BYTES, QUERY_ID, 0);
            final DirectBuffer frame = mutator.mutate(buffer, encodeResult());
            assertDoesNotThrow(() -> queries.onResult(frame, 0, frame.capacity(), null), mutator::toString);
        }

        assertTrue(received > RESULTS / 10, received + " results, " + mutator);
        assertTrue(counters.value("answers_dropped_total") > RESULTS / 10, mutator::toString);
    }

    @Override
    public void onQueryResult(final int templateId, final DirectBuffer result, final int offset, final int length)
    {
        assertTrue(FRAMES.isWhole(result, offset, length));
        assertEquals(QUERY_ID, result.getLong(offset + MessageHeaderEncoder.ENCODED_LENGTH, ByteOrder.LITTLE_ENDIAN));
        isPending = false;
        received++;
    }

    @Override
    public void onQueryTimeout(final long queryId)
    {
        fail("no time has passed");
    }

    private int encodeResult()
    {
        return switch (mutator.random().nextInt(5))
        {
            case 0 -> new UserFoundEncoder().wrapAndApplyHeader(buffer, 0, header).queryId(QUERY_ID).limit();
            case 1 -> new QueryExplainedEncoder().wrapAndApplyHeader(buffer, 0, header)
                .queryId(QUERY_ID).text("scan").limit();
            case 2 -> encodeRefusal(RefusalCode.QUERIES_FULL);
            case 3 -> encodeRefusal(RefusalCode.USER_UNKNOWN);
            default -> encodeRecords();
        };
    }

    private int encodeRefusal(final RefusalCode code)
    {
        return new QueryRefusedEncoder().wrapAndApplyHeader(buffer, 0, header)
            .queryId(QUERY_ID).code(code).known("id").limit();
    }

    private int encodeRecords()
    {
        final RecordsFoundEncoder result = new RecordsFoundEncoder().wrapAndApplyHeader(buffer, 0, header);
        result.queryId(QUERY_ID).columnsCount(1).next().kind(CellKind.NUMBER).bytes((short)1).name("id");
        result.recordsCount(1).next().putCells(new byte[1], 0, 1);
        return result.limit();
    }
}
