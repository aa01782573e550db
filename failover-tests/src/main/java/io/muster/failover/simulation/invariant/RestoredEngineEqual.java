package io.muster.failover.simulation.invariant;

import io.muster.failover.simulation.log.LogEntry;
import io.muster.failover.simulation.log.SimulatedReplica;
import io.muster.failover.simulation.log.SimulatedSnapshot;
import io.muster.failover.simulation.model.MasterModel;
import io.muster.failover.simulation.scan.EngineScan;
import io.muster.master.engine.Engine;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;

/** An engine restored from a snapshot has the same digest and query results as the engine that wrote it. */
final class RestoredEngineEqual implements Invariant
{
    private static final int EVERY = 8;

    private MasterModel model;
    private long checks;

    @Override
    public void onStart(final MasterModel newModel)
    {
        model = newModel;
    }

    @Override
    public void onRestored(final SimulatedReplica replica, final SimulatedSnapshot snapshot)
    {
        if (replica.engine().digest() != snapshot.digest())
        {
            throw violation("replica %d restored a snapshot of %s with another digest",
                replica.memberId(), snapshot.entry());
        }
    }

    @Override
    public void onFullCheck(final SimulatedReplica replica, final LogEntry entry)
    {
        if (checks++ % EVERY != 0)
        {
            return;
        }
        final Engine engine = replica.engine();
        final List<byte[]> records = new ArrayList<>();
        engine.writeSnapshot((buffer, offset, length) ->
        {
            final byte[] record = new byte[length];
            buffer.getBytes(offset, record);
            records.add(record);
        });
        final Engine restored = new Engine(model.settings(), checks);
        records.forEach((record) -> restored.restore(new UnsafeBuffer(record), 0, record.length));
        restored.finishRestore();
        final String difference = engine.differenceFrom(restored);
        if (difference != null || engine.digest() != restored.digest())
        {
            throw violation("after %s a restored engine differs: %s", entry, difference);
        }
        if (!new EngineScan(engine).users().equals(new EngineScan(restored).users()) ||
            !new EngineScan(engine).instances().equals(new EngineScan(restored).instances()))
        {
            throw violation("after %s a restored engine has other query results", entry);
        }
    }
}
