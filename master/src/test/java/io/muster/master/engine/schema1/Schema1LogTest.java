package io.muster.master.engine.schema1;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.master.engine.BatchBuilder;
import io.muster.master.engine.Engine;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.settings.EngineSettings;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.nio.ByteOrder;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The rules of release 022749e that its frozen files do not reach. The test of those files is in replay-tools. */
class Schema1LogTest
{
    private static final int SESSION = 1;
    private static final int GAME = 2;

    private final Engine engine = new Engine(EngineSettings.DEFAULT);
    private final BatchBuilder batch = new BatchBuilder();
    private long timestampMs = 1_800_000_000_000L;
    private long position;

    @Test
    void shouldNotLimitTheInstancesThatANodeStartsAtOnce()
    {
        applyOld(batch.start(SESSION, 1, 1, 0).registerSession(SESSION));
        applyOld(batch.start(GAME, 1, 1, 0).registerGame(GAME, 2 * Node.STARTING_MAX, "arena"));
        for (int user = 1; user <= Node.STARTING_MAX + 1; user++)
        {
            applyOld(batch.start(SESSION, 1, 2L * user, 0).enter(user, user, "u" + user).create(user, 1, "arena", 0));
        }

        assertEquals(Node.STARTING_MAX + 1, engine.instances());
    }

    @Test
    void shouldCountNoTimeWhileTheLeadersClockIsBehind()
    {
        applyOld(batch.start(SESSION, 1, 1, 0).registerSession(SESSION));
        for (long ms = 0; ms <= 2 * EngineSettings.DEFAULT.leaseMs(); ms += 100)
        {
            engine.tick(timestampMs - 60_000 + ms, ++position);
        }

        assertEquals(ApplyResult.APPLIED, applyOld(batch.start(SESSION, 1, 2, 0)));
    }

    @Test
    void shouldNotBeginWithARefusedBatch()
    {
        final long digest = engine.digest();

        assertEquals(ApplyResult.NODE_UNKNOWN, applyOld(batch.start(SESSION, 1, 2, 0)));
        assertFalse(engine.schema1().isActive());
        assertEquals(digest, engine.digest());
    }

    /** Release 85d26fa applied such a batch by its own rules, and its logs keep their digests. */
    @Test
    void shouldNotBeginInALogOfALaterSchema()
    {
        apply(batch.start(GAME, 1, 1, 0).registerGame(GAME, 1, "arena"));
        applyOld(batch.start(SESSION, 1, 1, 0).registerSession(SESSION));

        assertFalse(engine.schema1().isActive());
    }

    @Test
    void shouldEndAtALaterEntryButNotAtMalformedBytes()
    {
        applyOld(batch.start(SESSION, 1, 1, 0).registerSession(SESSION));
        batch.start(SESSION, 1, 2, 0).enter(1, 1, "ada");

        assertEquals(ApplyResult.MALFORMED, engine.apply(timestampMs, ++position, batch.copy(), 0, batch.length() - 1));
        assertTrue(engine.schema1().isActive());
        assertEquals(ApplyResult.APPLIED, apply(batch));
        assertFalse(engine.schema1().isActive());
    }

    private ApplyResult applyOld(final BatchBuilder built)
    {
        final UnsafeBuffer old = new UnsafeBuffer(built.copy());
        old.putShort(MessageHeaderDecoder.versionEncodingOffset(), (short)Schema1Log.VERSION, ByteOrder.LITTLE_ENDIAN);
        return engine.apply(++timestampMs, ++position, old, 0, built.length());
    }

    private ApplyResult apply(final BatchBuilder built)
    {
        return engine.apply(++timestampMs, ++position, built.buffer(), 0, built.length());
    }
}
