package io.muster.master.engine;

import io.muster.codecs.BeginOperationEncoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.ClusterSetting;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.OperationKind;
import io.muster.codecs.RaiseFeatureLevelEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RevokeKeysEncoder;
import io.muster.codecs.TargetKind;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.settings.EngineSettings;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A log in memory and its replicas, which must have equal digests after every entry. */
public final class TestLog
{
    /** Limits low enough to be reached. */
    public static final EngineSettings SETTINGS = EngineSettings.DEFAULT
        .with(ClusterSetting.NODES_MAX, 5)
        .with(ClusterSetting.USERS_MAX, 12)
        .with(ClusterSetting.INSTANCES_MAX, 6)
        .with(ClusterSetting.OUTBOX_BYTES_MAX, EngineSettings.OUTBOX_BYTES_MIN)
        .with(ClusterSetting.LEASE_MS, 3_000)
        .with(ClusterSetting.GRACE_MS, 10_000)
        .with(ClusterSetting.START_TIMEOUT_MS, 2_000);

    private static final long TICK_MS = 100;

    private final List<Engine> replicas = new ArrayList<>();
    private final EngineSettings settings;
    private long timestampMs = 1_700_000_000_000L;
    private long position;

    /** Creates a log with one replica. */
    public TestLog()
    {
        this(SETTINGS);
    }

    /** Creates a log with one replica and other limits. */
    public TestLog(final EngineSettings settings)
    {
        this.settings = settings;
        replicas.add(new Engine(settings));
    }

    /** Creates a log that continues with a restored replica, or begins with one of another build. */
    public TestLog(final Engine restored)
    {
        settings = SETTINGS;
        replicas.add(restored);
    }

    /** Creates a log with one replica at a feature level. */
    public static TestLog atLevel(final int featureLevel)
    {
        final TestLog log = new TestLog();
        log.raiseFeatureLevel(featureLevel);
        return log;
    }

    /** Returns the first replica. */
    public Engine engine()
    {
        return replicas.get(0);
    }

    /** Applies an entry to all replicas. */
    public ApplyResult apply(final DirectBuffer buffer, final int length)
    {
        position += length;
        final ApplyResult outcome = engine().apply(timestampMs, position, buffer, 0, length);
        for (int i = 1; i < replicas.size(); i++)
        {
            assertEquals(outcome, replicas.get(i).apply(timestampMs, position, buffer, 0, length));
        }
        checkDigests();
        return outcome;
    }

    /** Applies a batch to all replicas. */
    public ApplyResult apply(final BatchBuilder batch)
    {
        return apply(batch.buffer(), batch.length());
    }

    /** Applies a RevokeKeys to all replicas. @param userId 0 for all users. */
    public ApplyResult revokeKeys(final long userId)
    {
        return revokeKeys(userId, false);
    }

    /** Applies a RevokeKeys to all replicas, which may revoke the clientId too. */
    public ApplyResult revokeKeys(final long userId, final boolean isClientIdRevoked)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[64]);
        final RevokeKeysEncoder command =
            new RevokeKeysEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .userId(userId).isClientIdRevoked(isClientIdRevoked ? BooleanType.TRUE : BooleanType.FALSE);
        return apply(buffer, MessageHeaderEncoder.ENCODED_LENGTH + command.encodedLength());
    }

    /** Applies a RaiseFeatureLevel to all replicas. */
    public ApplyResult raiseFeatureLevel(final int featureLevel)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[64]);
        final RaiseFeatureLevelEncoder command = new RaiseFeatureLevelEncoder()
            .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder()).featureLevel(featureLevel);
        return apply(buffer, MessageHeaderEncoder.ENCODED_LENGTH + command.encodedLength());
    }

    /** Kicks a user or closes an instance, with an operator's reason. @return the code of the operation. */
    public RefusalCode remove(final OperationKind kind, final long target, final String reason)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        final int length = new BeginOperationEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .operationKey(position + 1).target(target).timeoutMs(1).kind(kind)
            .targetKind(kind == OperationKind.KICK ? TargetKind.USER : TargetKind.INSTANCE)
            .requestedBy("ada").reason(reason).parameters("").limit();
        assertEquals(ApplyResult.APPLIED, apply(buffer, length));
        return engine().operationReply().code();
    }

    /** Starts a term of another leader on all replicas. */
    public void changeLeader(final int memberId)
    {
        position += 64;
        replicas.forEach((engine) -> engine.onLeader(timestampMs, position, memberId));
        checkDigests();
    }

    /** Lets time pass, with a tick every 100 ms. */
    public void advance(final long milliseconds)
    {
        for (long leftMs = milliseconds; leftMs > 0; leftMs -= TICK_MS)
        {
            advanceByOneTick(Math.min(leftMs, TICK_MS));
        }
    }

    /** Lets time pass, with a single tick at the end. */
    public void advanceByOneTick(final long milliseconds)
    {
        timestampMs += milliseconds;
        position += 64;
        replicas.forEach((engine) -> engine.tick(timestampMs, position));
        checkDigests();
    }

    private void checkDigests()
    {
        for (final Engine engine : replicas)
        {
            assertEquals(engine().digest(), engine.digest(), "replicas disagree at position " + position);
        }
    }

    /** Adds a replica that is restored from a snapshot of the first. */
    public Engine addRestoredReplica()
    {
        final Engine restored = restore(settings, snapshotOf(engine()));
        assertEquals(engine().digest(), restored.digest());
        replicas.add(restored);
        return restored;
    }

    /** Returns the records of a snapshot. */
    public static List<DirectBuffer> snapshotOf(final Engine engine)
    {
        final List<DirectBuffer> records = new ArrayList<>();
        engine.writeSnapshot((buffer, offset, length) ->
        {
            final UnsafeBuffer copy = new UnsafeBuffer(new byte[length]);
            copy.putBytes(0, buffer, offset, length);
            records.add(copy);
        });
        return records;
    }

    /** Restores a new engine from a snapshot. */
    public static Engine restore(final EngineSettings settings, final List<DirectBuffer> records)
    {
        final Engine engine = new Engine(settings);
        records.forEach((record) -> engine.restore(record, 0, record.capacity()));
        engine.finishRestore();
        return engine;
    }

    /** Returns the time of the last entry. */
    public long timestampMs()
    {
        return timestampMs;
    }

    /** Returns the position of the last entry. */
    public long position()
    {
        return position;
    }
}
