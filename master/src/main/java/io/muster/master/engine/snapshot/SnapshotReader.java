package io.muster.master.engine.snapshot;

import io.muster.codecs.GameTypes;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.SnapshotBeginDecoder;
import io.muster.codecs.SnapshotEndDecoder;
import io.muster.codecs.SnapshotEventDecoder;
import io.muster.codecs.SnapshotRegistrationDecoder;
import io.muster.codecs.SnapshotSlabDecoder;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.GameOffer;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.Registration;
import io.muster.master.engine.directory.RolePart;
import io.muster.master.engine.directory.RolePart.SessionPart;
import io.muster.master.engine.log.Digest;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.Tables;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;

/**
 * Restores the engine's state from the records of one snapshot, in order. The indexes are built last, after the
 * checksum of the records was verified.
 */
public final class SnapshotReader
{
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final SnapshotSlabDecoder slabs = new SnapshotSlabDecoder();
    private final SnapshotRegistrationDecoder registrations = new SnapshotRegistrationDecoder();
    private final SnapshotEventDecoder events = new SnapshotEventDecoder();
    private final UnsafeBuffer view = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer bytes = new UnsafeBuffer(0, 0);
    private final Digest checksum = new Digest();
    private final Directories directories;
    private final Tables tables;
    private final LogClock clock;
    private final int[] linksOf;

    private Node nodeOfEvents;
    private int nodesLeft = -1;
    private int lastTemplateId;
    private int version;
    private long digest;
    private long records;
    private boolean isComplete;

    /** @param directories and clock that are new. */
    public SnapshotReader(final Directories directories, final LogClock clock)
    {
        this.directories = directories;
        tables = directories.tables();
        this.clock = clock;
        linksOf = new int[tables.count()];
    }

    /**
     * Reads the next record.
     *
     * @throws SnapshotException if it is corrupt or out of order.
     */
    public void read(final DirectBuffer buffer, final int offset, final int length)
    {
        check(length >= MessageHeaderDecoder.ENCODED_LENGTH && length <= SnapshotWriter.RECORD_BYTES_MAX,
            "has the invalid length " + length);
        view.wrap(buffer, offset, length);
        header.wrap(view, 0);
        check(header.schemaId() == MessageHeaderDecoder.SCHEMA_ID, "has the unknown schema " + header.schemaId());
        checkVersion(header.version());
        checkOrder(header.templateId());
        readChecked(header.templateId());
        checksum.add(view, 0, length);
        records++;
    }

    private void readChecked(final int templateId)
    {
        try
        {
            read(templateId);
        }
        catch (final IndexOutOfBoundsException | IllegalStateException | IllegalArgumentException ex)
        {
            throw new SnapshotException("record " + records + " of the snapshot is corrupt: " + ex.getMessage());
        }
    }

    private void checkVersion(final int recordVersion)
    {
        if (records == 0)
        {
            if (recordVersion > MessageHeaderDecoder.SCHEMA_VERSION)
            {
                throw SnapshotException.laterVersion(recordVersion, MessageHeaderDecoder.SCHEMA_VERSION);
            }
            version = recordVersion;
        }
        check(recordVersion == version, "has another schema version than the one before, " + recordVersion);
    }

    /** Checks the order: begin, slabs, registrations each followed by its events, end. */
    private void checkOrder(final int templateId)
    {
        final boolean isFirst = templateId == SnapshotBeginDecoder.TEMPLATE_ID;
        final boolean isNodeAfterEvents = templateId == SnapshotRegistrationDecoder.TEMPLATE_ID &&
            lastTemplateId == SnapshotEventDecoder.TEMPLATE_ID;
        check(!isComplete && isFirst == (records == 0) && (templateId >= lastTemplateId || isNodeAfterEvents),
            "has template id " + templateId + " after " + lastTemplateId);
        final boolean isEvent = templateId == SnapshotEventDecoder.TEMPLATE_ID;
        check(isEvent ? nodeOfEvents != null : areEventsComplete(),
            "is in the middle of a node's events");
        lastTemplateId = templateId;
    }

    private boolean areEventsComplete()
    {
        return nodeOfEvents == null || nodeOfEvents.outbox().lastSeq() == nodeOfEvents.eventSeq();
    }

    private void read(final int templateId)
    {
        switch (templateId)
        {
            case SnapshotBeginDecoder.TEMPLATE_ID -> on(new SnapshotBeginDecoder().wrapAndApplyHeader(view, 0, header));
            case SnapshotSlabDecoder.TEMPLATE_ID -> on(slabs.wrapAndApplyHeader(view, 0, header));
            case SnapshotRegistrationDecoder.TEMPLATE_ID -> on(registrations.wrapAndApplyHeader(view, 0, header));
            case SnapshotEventDecoder.TEMPLATE_ID -> on(events.wrapAndApplyHeader(view, 0, header));
            case SnapshotEndDecoder.TEMPLATE_ID -> on(new SnapshotEndDecoder().wrapAndApplyHeader(view, 0, header));
            default -> throw new IllegalStateException("no record has template id " + templateId);
        }
    }

    private void on(final SnapshotBeginDecoder record)
    {
        digest = record.digest();
        clock.restore(record.timestampMs(), record.clockMs());
        directories.users().table().restoreNextId(record.nextUserId());
        directories.instances().table().restoreNextId(record.nextInstanceId());
        for (final SnapshotBeginDecoder.NextIdsDecoder table : record.nextIds())
        {
            final long nextId = table.nextId();
            tables.get(indexOf(table.recordTemplateId())).restoreNextId(nextId);
        }
    }

    private void on(final SnapshotSlabDecoder record)
    {
        final int tableIndex = indexOf(record.recordTemplateId());
        final Table table = tables.get(tableIndex);
        final int blockBytes = record.recordBlockLength();
        final int linkBytes = record.links() * Integer.BYTES;
        final long live = record.live();
        final int firstSlot = record.firstSlot();
        record.wrapRecords(bytes);
        check(bytes.capacity() == Long.bitCount(live) * (blockBytes + linkBytes), "has a wrong length");

        linksOf[tableIndex] = record.links();
        int at = 0;
        for (long left = live; left != 0; left &= left - 1)
        {
            table.slab().restore(firstSlot + Long.numberOfTrailingZeros(left), bytes, at, blockBytes, linkBytes);
            at += blockBytes + linkBytes;
        }
    }

    private int indexOf(final int templateId)
    {
        final int index = tables.indexOf(templateId);
        check(index >= 0, "has records with the unknown template id " + templateId);
        return index;
    }

    private void on(final SnapshotRegistrationDecoder record)
    {
        if (nodesLeft < 0)
        {
            restoreSettings();
            directories.nodes().finishRestore();
            nodesLeft = directories.nodes().table().slab().count();
        }
        nodesLeft--;
        final Node node = directories.nodes().at(record.slot());
        check(node != null, "belongs to an unknown node");
        final NodeKind kind = record.kind();
        final int capacity = record.capacity();
        final int tcpPort = record.tcpPort();
        final int webSocketPort = record.webSocketPort();
        final List<GameOffer> games = gamesOf(record.gameTypes());
        final String eventEndpoint = record.eventEndpoint();
        final String playEndpoint = record.playEndpoint();
        final RolePart role = RolePart.of(
            kind, new SessionPart(tcpPort, webSocketPort, record.playerHost(), record.webSocketUrl()), games);
        check(role != null, "has fields that a node of its kind does not have");
        node.restore(new Registration(capacity, eventEndpoint, playEndpoint, role));
        nodeOfEvents = node;
    }

    /** Restores the limits between the tables and the nodes' events, because they determine the size of outboxes. */
    private void restoreSettings()
    {
        directories.settings().refresh();
        final int level = directories.settings().level().inForce();
        final int supported = directories.settings().level().supported();
        if (level > supported)
        {
            throw SnapshotException.laterVersion(level, supported);
        }
        tables.restoreLevel(level);
        directories.applyLimits();
    }

    private static List<GameOffer> gamesOf(final SnapshotRegistrationDecoder.GameTypesDecoder group)
    {
        final List<GameOffer> games = new ArrayList<>();
        for (final SnapshotRegistrationDecoder.GameTypesDecoder game : group)
        {
            final byte[] gameType = new byte[GameTypes.LENGTH];
            game.getGameType(gameType, 0);
            games.add(GameOffer.of(gameType, game.seatsMin(), game.seatsMax(), Math.max(0, game.startTimeoutMs())));
        }
        return List.copyOf(games);
    }

    private void on(final SnapshotEventDecoder record)
    {
        check(nodeOfEvents.slot() == record.nodeSlot() && nodeOfEvents.outbox().lastSeq() + 1 == record.eventSeq(),
            "is not the next event of its node");
        final long position = record.position();
        final long appliedCommandSeq = record.appliedCommandSeq();
        record.wrapMessage(bytes);
        nodeOfEvents.outbox().appendRequired(position, appliedCommandSeq, bytes, 0, bytes.capacity());
    }

    private void on(final SnapshotEndDecoder record)
    {
        check(record.limit() == view.capacity(), "has a wrong length");
        check(record.records() == records - 1, "has a wrong record count: " + record.records());
        check(record.checksum() == checksum.value(), "has a wrong checksum");
        check(nodesLeft <= 0, "comes before the registrations of " + nodesLeft + " nodes");
        isComplete = true;
    }

    /**
     * Completes the restore, after the last record.
     *
     * @return the digest that the restored engine must have.
     * @throws SnapshotException.Incomplete if the end of the snapshot is missing.
     */
    public long finish()
    {
        if (!isComplete)
        {
            throw new SnapshotException.Incomplete("the snapshot ends after record " + records);
        }
        if (nodesLeft < 0)
        {
            restoreSettings();
        }
        for (int i = 0; i < linksOf.length; i++)
        {
            tables.get(i).rebuild(linksOf[i]);
        }
        directories.instances().finishRestore();
        return digest;
    }

    /** Returns the schema version of the snapshot. */
    public int version()
    {
        return version;
    }

    private void check(final boolean isValid, final String error)
    {
        if (!isValid)
        {
            throw new SnapshotException("record " + records + " of the snapshot " + error);
        }
    }
}
