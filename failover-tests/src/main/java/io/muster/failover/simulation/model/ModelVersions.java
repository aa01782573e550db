package io.muster.failover.simulation.model;

import io.muster.codecs.GameTypes;
import io.muster.codecs.Keyword;
import io.muster.codecs.VersionState;
import io.muster.failover.simulation.scan.TableScan;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;

/** The part of placement that depends on versions. Their states, and which node has loaded which, are the engine's. */
final class ModelVersions
{
    /** The only game of a simulated version. */
    private static final long ARENA = GameTypes.head(new UnsafeBuffer(GameTypes.bytesOf("arena")), 0);

    private final ForeignMessages foreign;
    private final TableScan versions;
    private final TableScan games;
    private final TableScan loads;

    ModelVersions(final ForeignMessages foreign)
    {
        this.foreign = foreign;
        versions = new TableScan(foreign.engine(), "versions");
        games = new TableScan(foreign.engine(), "games");
        loads = new TableScan(foreign.engine(), "loads");
    }

    /** True if a node lacks the version that an instance has got, or would have got. */
    boolean lacks(final ModelNode node, final long type, final long instanceId)
    {
        final long name = foreign.versionOf(instanceId);
        return type == ARENA && versions.ids().stream().filter((id) -> name == Keyword.NONE ?
            versions.get(id, "state") == VersionState.CURRENT.value() : versions.get(id, "version") == name)
            .map(versions::slotOf)
            .anyMatch((slot) -> (loads.get(node.id, "loaded" + slot / Long.SIZE) >>> slot & 1) == 0);
    }

    boolean isRetired(final ModelInstance room)
    {
        return room.version != Keyword.NONE && room.seats.length > 2 && room.seatsTaken() > 0 &&
            games.rows("version", "live").contains(List.of(room.version, 0L));
    }
}
