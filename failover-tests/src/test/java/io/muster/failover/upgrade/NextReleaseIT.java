package io.muster.failover.upgrade;

import io.muster.codecs.CommandBatchEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.RaiseFeatureLevelEncoder;
import io.muster.codecs.RegisterNodeEncoder;
import io.muster.codecs.UserEnterEncoder;
import io.muster.failover.simulation.Simulation;
import io.muster.failover.simulation.SimulationFocus;
import io.muster.failover.simulation.runtime.InvariantViolation;
import io.muster.master.engine.Engine;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.replay.build.BuildLoader;
import io.muster.replay.build.ForeignEngine;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The next release acts like this one until the feature level is raised. */
@Tag("upgrades")
@Tag("clusterless")
class NextReleaseIT
{
    private static final int STEPS = 1_500;
    private static final int SEEDS = 4;
    /** Each new feature gives a seed another history, so a test continues until it has seen what it needs. */
    private static final int SEEDS_MAX = 32;
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final UnsafeBuffer command = new UnsafeBuffer(new byte[512]);
    private final UnsafeBuffer batch = new UnsafeBuffer(new byte[1024]);
    private final Engine present = new Engine(EngineSettings.DEFAULT);
    private long commandSeq;
    private long position;

    @Test
    void shouldHaveTheSameResultsAsThisReleaseInTheSameCluster() throws IOException
    {
        try (BuildLoader build = BuildLoader.of(NextRelease.classes().toString()))
        {
            long entries = 0;
            long snapshots = 0;
            boolean haveBothLed = false;
            for (long seed = 1; seed <= SEEDS || !haveBothLed && seed <= SEEDS_MAX; seed++)
            {
                final NextReleaseAgrees check = new NextReleaseAgrees(build);
                Simulation.of(seed, STEPS, check).run();
                entries += check.entries();
                snapshots += check.snapshots();
                haveBothLed |= check.haveBothLed();
            }
            assertTrue(entries > 1_000 && snapshots > 3 && haveBothLed, entries + " entries, " + snapshots +
                " snapshots, both have led: " + haveBothLed);
        }
    }

    /** Few seeds without a focus have a store, and with it entries in the feed. */
    @ParameterizedTest
    @EnumSource(value = SimulationFocus.class, mode = EnumSource.Mode.EXCLUDE, names = "ALL")
    void shouldHaveTheSameResultsWithEachFeature(final SimulationFocus focus) throws IOException
    {
        try (BuildLoader build = BuildLoader.of(NextRelease.classes().toString()))
        {
            final NextReleaseAgrees check = new NextReleaseAgrees(build);
            Simulation.of(focus, 1, STEPS, check).run();
            assertTrue(check.entries() > 100, check.entries() + " entries");
        }
    }

    /** The comparison of the releases must find the defect: a crash, or another invariant, proves nothing. */
    @ParameterizedTest
    @EnumSource(NextReleaseDefect.class)
    void shouldNotAgreeWithADefect(final NextReleaseDefect defect) throws IOException
    {
        try (BuildLoader build = BuildLoader.of(NextRelease.withDefect(defect)))
        {
            final InvariantViolation violation = assertThrows(InvariantViolation.class, () ->
            {
                for (long seed = 1; seed <= SEEDS_MAX; seed++)
                {
                    Simulation.of(seed, STEPS, new NextReleaseAgrees(build)).run();
                }
            });
            assertEquals(NextReleaseAgrees.class.getSimpleName(), violation.invariant(), violation::getMessage);
        }
    }

    @Test
    void shouldAcceptItsNewCommandAndUseItsNewIndexFromItsFeatureLevelOn() throws IOException
    {
        try (BuildLoader build = BuildLoader.of(NextRelease.classes().toString()))
        {
            final ForeignEngine next = new ForeignEngine(build, EngineSettings.DEFAULT);
            assertEquals("APPLIED", applyToBoth(next, register()));
            assertEquals("APPLIED", applyToBoth(next, enter("ann")));
            assertEquals("MALFORMED", applyToBoth(next, sample()));
            commandSeq--;

            new RaiseFeatureLevelEncoder().wrapAndApplyHeader(command, 0, header).featureLevel(NextRelease.LEVEL);
            position += 64;
            assertEquals("APPLIED",
                next.apply(position, position, command, 0, HEADER + RaiseFeatureLevelEncoder.BLOCK_LENGTH));
            assertNotEquals(present.digest(), next.digest());
            assertEquals("APPLIED", apply(next, sample()));
            assertEquals("APPLIED", apply(next, enter("bob")));

            final ForeignEngine restored = new ForeignEngine(build, EngineSettings.DEFAULT);
            next.writeSnapshot(restored::restoreRecord);
            restored.finishRestore();
            assertEquals(next.digest(), restored.digest());
        }
    }

    private String applyToBoth(final ForeignEngine next, final int length)
    {
        final String outcome = apply(next, length);
        assertEquals(outcome, present.apply(position, position, batch, 0, length).toString());
        assertEquals(present.digest(), next.digest());
        return outcome;
    }

    private String apply(final ForeignEngine next, final int length)
    {
        position += 64;
        return next.apply(position, position, batch, 0, length);
    }

    private int register()
    {
        final RegisterNodeEncoder register = new RegisterNodeEncoder().wrapAndApplyHeader(command, 0, header)
            .capacity(9).tcpPort(1).webSocketPort(1).kind(NodeKind.SESSION)
            .featureLevel(NextRelease.LEVEL).build(NextRelease.VERSION);
        register.gameTypesCount(0);
        register.eventEndpoint("host:1").playEndpoint("host:2").playerHost("").webSocketUrl("");
        return batchOf(HEADER + register.encodedLength());
    }

    private int enter(final String name)
    {
        return batchOf(HEADER + new UserEnterEncoder().wrapAndApplyHeader(command, 0, header)
            .accountId(0).keyEpoch(0).places(0)
            .connectionId(commandSeq).clientId(7).userId(0).eventSeq(0).nameKeyHigh(0).nameKeyLow(0).clusterId(0)
            .keyGeneration(1).name(name).encodedLength());
    }

    /** Encodes a command that only the next release has. */
    private int sample()
    {
        header.wrap(command, 0).blockLength(Long.BYTES).templateId(NextRelease.SAMPLE_COMMAND)
            .schemaId(MessageHeaderEncoder.SCHEMA_ID).version(NextRelease.LEVEL);
        return batchOf(HEADER + Long.BYTES);
    }

    private int batchOf(final int length)
    {
        final CommandBatchEncoder encoder = new CommandBatchEncoder().wrapAndApplyHeader(batch, 0, header)
            .incarnation(1).firstCommandSeq(++commandSeq).ackedEventSeq(0).nodeId(1);
        encoder.commandsCount(1).next().putMessage(command, 0, length);
        return HEADER + encoder.encodedLength();
    }
}
