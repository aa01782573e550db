package io.muster.replay.incident;

import io.muster.codecs.ClusterSetting;
import io.muster.master.engine.Engine;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.node.disk.DurableFiles;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.find.Records;
import io.muster.replay.log.LogEntryKind;
import io.muster.replay.state.ReplayedMaster;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * A part of a log in a file of its own: the state before it, its entries, and the digest after them. In a test:
 * <pre>{@code
 *     final Incident.ReplayResult end = Incident.read(Path.of("incident.muster")).replay();
 *     assertEquals(end.recordedDigest(), end.digest());
 *     assertEquals("seated", end.records().user("alice").orElseThrow().path("state").asText());
 * }</pre>
 *
 * @param from               position before the first entry.
 * @param state              records of a snapshot at that position; none at the beginning of the log.
 * @param entries            in order.
 * @param digest             after the last entry, as the build that extracted the incident computed it.
 * @param settings           in force until the log has its own. Only a log of schema 1 has others than the defaults.
 * @param isDigestComparable false if release 022749e extracted the incident. A replay then has the same users,
 *                           instances and seats, but another digest.
 */
public record Incident(
    long from,
    List<byte[]> state,
    List<IncidentEntry> entries,
    long digest,
    EngineSettings settings,
    boolean isDigestComparable)
{
    private static final long MAGIC = 0x6D75_7374_6572_2D69L;
    /** The format of release 022749e. It begins with the settings. */
    private static final int VERSION_OF_SCHEMA_1 = 1;
    private static final int VERSION = 2;
    /** The layout of version 1 with a digest of a later build. Written only if the settings are not the defaults. */
    private static final int VERSION_WITH_SETTINGS = 3;
    /** The kinds of entries by their numbers in a file. */
    private static final List<LogEntryKind> KINDS =
        List.of(LogEntryKind.BATCH, LogEntryKind.TICK, LogEntryKind.TERM);
    private static final int BYTES_MAX = 1 << 24;

    /** Creates an incident of a log that has its own settings. */
    public Incident(final long from, final List<byte[]> state, final List<IncidentEntry> entries, final long digest)
    {
        this(from, state, entries, digest, EngineSettings.DEFAULT, true);
    }

    /**
     * An entry.
     *
     * @param kind     BATCH, TICK or TERM; other kinds change no state and are left out.
     * @param position after the entry.
     * @param bytes    that a node sent; the leader's member id for a term; none for a tick.
     */
    public record IncidentEntry(LogEntryKind kind, long position, long timestampMs, byte[] bytes)
    {
    }

    /**
     * The result of a replay.
     *
     * @param engine         with the state at the position.
     * @param position       of the last entry that was applied.
     * @param recordedDigest after the last entry of the incident, as the build that extracted it computed it.
     */
    public record ReplayResult(Engine engine, long position, long recordedDigest)
    {
        /** Digest of the engine's state. */
        public long digest()
        {
            return engine.digest();
        }

        /** Returns the records at this position. */
        public Records records()
        {
            return ReplayedMaster.records(engine, position);
        }
    }

    /** Applies all entries. */
    public ReplayResult replay()
    {
        return replayTo(Long.MAX_VALUE);
    }

    /** Applies the entries that end at or before a position. */
    public ReplayResult replayTo(final long position)
    {
        final Engine engine = new Engine(settings);
        state.forEach((record) -> engine.restore(new UnsafeBuffer(record), 0, record.length));
        if (!state.isEmpty())
        {
            engine.finishRestore();
        }
        long at = from;
        for (final IncidentEntry entry : entries)
        {
            if (entry.position > position)
            {
                break;
            }
            switch (entry.kind)
            {
                case TICK -> engine.tick(entry.timestampMs, entry.position);
                case TERM -> engine.onLeader(entry.timestampMs, entry.position, ByteBuffer.wrap(entry.bytes).getInt());
                default -> engine.apply(
                    entry.timestampMs, entry.position, new UnsafeBuffer(entry.bytes), 0, entry.bytes.length);
            }
            at = entry.position;
        }
        return new ReplayResult(engine, at, digest);
    }

    /**
     * Writes a compressed file.
     *
     * @throws CodedException FILE_UNWRITABLE.
     */
    public void write(final Path file)
    {
        try
        {
            DurableFiles.write(file, this::writeCompressed);
        }
        catch (final IOException ex)
        {
            throw ErrorCode.FILE_UNWRITABLE.exception("cannot write " + file + ": " + ex);
        }
    }

    private void writeCompressed(final OutputStream stream) throws IOException
    {
        try (DataOutputStream out = new DataOutputStream(new GZIPOutputStream(stream)))
        {
            out.writeLong(MAGIC);
            final int version = !isDigestComparable ? VERSION_OF_SCHEMA_1 :
                settings.equals(EngineSettings.DEFAULT) ? VERSION : VERSION_WITH_SETTINGS;
            out.writeInt(version);
            if (version != VERSION)
            {
                writeSettings(out);
            }
            out.writeLong(from);
            out.writeInt(state.size());
            for (final byte[] record : state)
            {
                write(out, record);
            }
            out.writeInt(entries.size());
            for (final IncidentEntry entry : entries)
            {
                out.writeByte(KINDS.indexOf(entry.kind));
                out.writeLong(entry.position);
                out.writeLong(entry.timestampMs);
                write(out, entry.bytes);
            }
            out.writeLong(digest);
        }
    }

    private void writeSettings(final DataOutputStream out) throws IOException
    {
        out.writeInt(settings.nodesMax());
        out.writeInt(settings.usersMax());
        out.writeInt(settings.instancesMax());
        out.writeInt(settings.outboxBytesMax());
        out.writeLong(settings.leaseMs());
        out.writeLong(settings.graceMs());
        out.writeLong(settings.startTimeoutMs());
        out.writeLong(settings.silenceMaxMs());
    }

    private static void write(final DataOutputStream out, final byte[] bytes) throws IOException
    {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    /**
     * Reads a file.
     *
     * @throws CodedException INCIDENT_CORRUPT.
     */
    public static Incident read(final Path file)
    {
        try (InputStream stream = Files.newInputStream(file))
        {
            return read(stream, file.toString());
        }
        catch (final IOException ex)
        {
            throw ErrorCode.INCIDENT_CORRUPT.exception("cannot read " + file + ": " + ex);
        }
    }

    /**
     * Reads an incident from a stream.
     *
     * @param name of the source, for error messages.
     * @throws CodedException INCIDENT_CORRUPT.
     */
    public static Incident read(final InputStream stream, final String name)
    {
        try (DataInputStream in = new DataInputStream(new GZIPInputStream(new BufferedInputStream(stream))))
        {
            require(in.readLong() == MAGIC, name + " is not an incident");
            final int version = in.readInt();
            require(version >= VERSION_OF_SCHEMA_1 && version <= VERSION_WITH_SETTINGS,
                name + " has version " + version + ", and this build supports 1 to " + VERSION_WITH_SETTINGS);
            final EngineSettings settings = version == VERSION ? EngineSettings.DEFAULT : readSettings(in);
            final long from = in.readLong();
            final List<byte[]> state = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--)
            {
                state.add(bytes(in, name));
            }
            final List<IncidentEntry> entries = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--)
            {
                final int kind = in.readUnsignedByte();
                require(kind < KINDS.size(), name + " has an unknown kind of entry");
                entries.add(new IncidentEntry(KINDS.get(kind), in.readLong(), in.readLong(), bytes(in, name)));
            }
            final long digest = in.readLong();
            // Reading up to the end also verifies gzip's checksum.
            require(in.read() < 0, name + " has data after its end");
            return new Incident(from, state, entries, digest, settings, version != VERSION_OF_SCHEMA_1);
        }
        catch (final IOException | IllegalArgumentException ex)
        {
            throw ErrorCode.INCIDENT_CORRUPT.exception(name + " is not an incident, or is corrupt: " + ex);
        }
    }

    private static EngineSettings readSettings(final DataInputStream in) throws IOException
    {
        final long[] values = EngineSettings.DEFAULT.values();
        values[ClusterSetting.NODES_MAX.value()] = in.readInt();
        values[ClusterSetting.USERS_MAX.value()] = in.readInt();
        values[ClusterSetting.INSTANCES_MAX.value()] = in.readInt();
        values[ClusterSetting.OUTBOX_BYTES_MAX.value()] = in.readInt();
        values[ClusterSetting.LEASE_MS.value()] = in.readLong();
        values[ClusterSetting.GRACE_MS.value()] = in.readLong();
        values[ClusterSetting.START_TIMEOUT_MS.value()] = in.readLong();
        values[ClusterSetting.SILENCE_MAX_MS.value()] = in.readLong();
        return EngineSettings.of(values);
    }

    private static byte[] bytes(final DataInputStream in, final String name) throws IOException
    {
        final int length = in.readInt();
        require(length >= 0 && length <= BYTES_MAX, name + " is corrupt: it has an entry of " + length + " bytes");
        final byte[] bytes = new byte[length];
        in.readFully(bytes);
        return bytes;
    }

    private static void require(final boolean holds, final String otherwise)
    {
        if (!holds)
        {
            throw ErrorCode.INCIDENT_CORRUPT.exception(otherwise);
        }
    }
}
