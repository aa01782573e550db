package io.muster.master.engine;

import io.muster.codecs.RefusalCode;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.settings.FeatureLevel;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

import static io.muster.codecs.frame.MusterFrames.FRAMES;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("simulation")
class MalformedCommandTest
{
    private static final int RUNS = Boolean.getBoolean("broad") ? 2_000 : 200;
    private static final int MUTATIONS = 10;
    private static final int DRAWN_RUNS = Integer.getInteger("drawn.runs", 40);
    private static final int DRAWN_ROUNDS = 20;

    private final TestLog log = new TestLog();
    private final BatchBuilder batch = new BatchBuilder();
    private int refused;
    private int applied;

    @Test
    void shouldRefuseATruncatedBatchWithoutAnyChange()
    {
        for (final DirectBuffer valid : validBatches())
        {
            final long digest = log.engine().digest();
            for (int length = 0; length < valid.capacity(); length++)
            {
                assertEquals(ApplyResult.MALFORMED, log.apply(valid, length));
            }
            assertEquals(digest, log.engine().digest());
            assertEquals(ApplyResult.APPLIED, log.apply(valid, valid.capacity()));
        }
    }

    @Test
    void shouldRefuseUnknownSchemasTemplatesAndShortBlocks()
    {
        TestNode.session(log, 1).up();
        final long digest = log.engine().digest();
        final int command = 8 + 28 + 4 + 2;
        for (final int index : new int[]{ 0, 2, 4, command, command + 2, command + 4 })
        {
            final DirectBuffer good = batch.start(1, 1, 2, 0).detach(1, 1).copy();
            final UnsafeBuffer bad = new UnsafeBuffer(good, 0, good.capacity());
            bad.putByte(index, (byte)(bad.getByte(index) - 1));
            assertEquals(ApplyResult.MALFORMED, log.apply(bad, bad.capacity()), "byte " + index);
        }
        assertEquals(digest, log.engine().digest());
    }

    @Test
    void shouldNotThrowOnMutatedBatches()
    {
        final List<DirectBuffer> batches = validBatches();
        for (long seed = 1; seed <= RUNS; seed++)
        {
            final Random random = new Random(seed);
            final TestLog runLog = new TestLog();
            for (final DirectBuffer original : batches)
            {
                for (int i = random.nextInt(MUTATIONS); i > 0; i--)
                {
                    applyMutant(random, runLog, original, "seed " + seed);
                }
                runLog.apply(original, original.capacity());
                runLog.advanceByOneTick(random.nextInt(500));
            }
            runLog.addRestoredReplica();
        }

        assertTrue(Math.min(refused, applied) > 5 * RUNS, refused + " were refused, and " + applied + " were not");
    }

    @Test
    void shouldNotThrowOnAnyRequestOfTheSchema()
    {
        final Set<String> granted = drawRuns(false);

        assertEquals(List.of(), DrawnRun.REQUESTS.stream().map(FRAMES::nameOf)
            .filter((name) -> !granted.contains(name)).toList(), "requests that never passed all checks");
    }

    @Test
    void shouldNotThrowOnAnyCommandOfTheSchema()
    {
        assertTrue(drawRuns(true).containsAll(List.of("Create", "CreateParty", "NameGuild")));
    }

    /** Returns the names of the requests that were granted. */
    private static Set<String> drawRuns(final boolean hasCommands)
    {
        final Set<String> granted = new HashSet<>();
        for (long seed = 1; seed <= DRAWN_RUNS; seed++)
        {
            final DrawnRun run = new DrawnRun(seed, seed % 4 == 0 ? FeatureLevel.WORLD : FeatureLevel.NEWEST);
            assertDoesNotThrow(() ->
            {
                drawRounds(run, hasCommands, granted);
                run.restore();
                drawRounds(run, hasCommands, granted);
            }, "seed " + seed);
        }
        return granted;
    }

    private static void drawRounds(final DrawnRun run, final boolean hasCommands, final Set<String> granted)
    {
        for (int round = 0; round < DRAWN_ROUNDS; round++)
        {
            for (final int request : DrawnRun.REQUESTS)
            {
                if (run.request(request))
                {
                    granted.add(FRAMES.nameOf(request));
                }
                if (hasCommands)
                {
                    run.command();
                }
            }
            run.tick();
        }
    }

    private void applyMutant(final Random random, final TestLog runLog, final DirectBuffer original, final String hint)
    {
        final UnsafeBuffer bytes = new UnsafeBuffer(new byte[1024]);
        bytes.putBytes(0, original, 0, original.capacity());
        final int length = mutate(random, bytes, original.capacity());
        final long digest = runLog.engine().digest();
        if (runLog.apply(bytes, length).isRefused())
        {
            refused++;
            assertEquals(digest, runLog.engine().digest(), hint);
        }
        else
        {
            applied++;
        }
    }

    private static int mutate(final Random random, final UnsafeBuffer bytes, final int length)
    {
        int newLength = length;
        for (int i = random.nextInt(3); i >= 0; i--)
        {
            final int index = random.nextInt(length);
            switch (random.nextInt(6))
            {
                case 0 -> bytes.putByte(index, (byte)random.nextInt(256));
                case 1 -> bytes.putByte(index, (byte)(bytes.getByte(index) ^ 1 << random.nextInt(8)));
                case 2 -> bytes.putShort(index, (short)(random.nextBoolean() ? -1 : random.nextInt(300)));
                case 3 -> bytes.putLong(index, random.nextBoolean() ? Long.MAX_VALUE : Long.MIN_VALUE);
                case 4 -> newLength = Math.max(0, Math.min(bytes.capacity(), length + random.nextInt(41) - 20));
                default -> bytes.putLong(8 + 8, 1 + random.nextInt(6)); // The number of the first command.
            }
        }
        return newLength;
    }

    /** Returns batches with every command, which can be applied one after the other. */
    private List<DirectBuffer> validBatches()
    {
        final List<DirectBuffer> batches = new ArrayList<>();
        batches.add(batch.start(1, 1, 1, 0).registerSession(1).copy());
        batches.add(batch.start(2, 1, 1, 0).registerGame(2, 9, "arena", "chess2").copy());
        batches.add(batch.start(1, 1, 2, 1).enter(11, 901, "ann").enter(12, 902, "bob").enter(13, 903, "cid").copy());
        batches.add(batch.start(1, 1, 5, 2).create(1, 1, "arena", 0).create(2, 1, "chess2", 2).join(3, 1, 1).copy());
        batches.add(batch.start(2, 1, 2, 1).started(1).accepted(1, 1).copy());
        batches.add(batch.start(2, 1, 4, 1).notStarted(2, RefusalCode.NONE).declined(1, 3).copy());
        batches.add(batch.start(1, 1, 8, 4).detach(1, 11).resume(14, 1, 0).quit(1, 2, 1).leave(2, 12).copy());
        batches.add(batch.start(2, 1, 6, 2).released(1, 1).ended(1).copy());
        batches.add(batch.start(1, 1, 12, 5).copy());
        batches.add(batch.start(2, 1, 8, 3).deregister().copy());
        return batches;
    }
}
