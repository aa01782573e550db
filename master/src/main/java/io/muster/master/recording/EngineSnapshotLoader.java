package io.muster.master.recording;

import io.aeron.cluster.RecordingLog.Snapshot;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.muster.master.engine.Engine;
import org.agrona.DirectBuffer;

/** Loads the service's part of a snapshot: Aeron's cluster sessions, which are verified, and the engine's records. */
public final class EngineSnapshotLoader implements RecordedMessageReader.Listener
{
    private final AeronSnapshotVerifier sessions;
    private final Engine engine;

    /** @param engine that is empty. */
    public EngineSnapshotLoader(final Snapshot snapshot, final Engine engine)
    {
        sessions = new AeronSnapshotVerifier(snapshot, ClusteredServiceContainer.Configuration.SNAPSHOT_TYPE_ID);
        this.engine = engine;
    }

    @Override
    public void onMessage(final DirectBuffer buffer, final int offset, final int length)
    {
        if (sessions.isEnded())
        {
            engine.restore(buffer, offset, length);
        }
        else
        {
            sessions.onMessage(buffer, offset, length);
        }
    }

    /** Completes the restore, after the last message. */
    public void finish()
    {
        sessions.finish();
        engine.finishRestore();
    }
}
