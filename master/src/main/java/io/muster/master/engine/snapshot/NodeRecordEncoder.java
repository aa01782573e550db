package io.muster.master.engine.snapshot;

import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.SnapshotEventEncoder;
import io.muster.codecs.SnapshotRegistrationEncoder;
import io.muster.master.engine.directory.GameOffer;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.directory.Registration;
import io.muster.master.engine.outbox.OutboxReader;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;

/** Encodes what nodes have outside their table: for each node its registration, then the events in its outbox. */
final class NodeRecordEncoder
{
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final SnapshotRegistrationEncoder registrations = new SnapshotRegistrationEncoder();
    private final SnapshotEventEncoder events = new SnapshotEventEncoder();
    private final NodeDirectory nodes;
    private final UnsafeBuffer record;
    private Node node;
    private OutboxReader outbox;

    /** @param record receives each encoded record at index 0. */
    NodeRecordEncoder(final NodeDirectory nodes, final UnsafeBuffer record)
    {
        this.nodes = nodes;
        this.record = record;
    }

    /** Encodes the next record. @return its length in bytes; 0 after the last one. */
    int encodeNext()
    {
        if (outbox != null && outbox.hasEvent())
        {
            return encodeEvent();
        }
        node = outbox == null ? nodes.first() : nodes.next(node);
        return node == null ? 0 : encodeRegistration();
    }

    private int encodeRegistration()
    {
        final Registration source = node.registration();
        registrations.wrapAndApplyHeader(record, 0, header)
            .slot(node.slot())
            .capacity(source.capacity())
            .tcpPort(source.role().tcpPort())
            .webSocketPort(source.role().webSocketPort())
            .kind(source.role().kind());
        encodeGames(source.role().games());
        registrations.eventEndpoint(source.eventEndpoint())
            .playEndpoint(source.playEndpoint())
            .playerHost(source.role().playerHost())
            .webSocketUrl(source.role().webSocketUrl());
        outbox = new OutboxReader(node.outbox());
        return MessageHeaderEncoder.ENCODED_LENGTH + registrations.encodedLength();
    }

    private void encodeGames(final List<GameOffer> games)
    {
        final SnapshotRegistrationEncoder.GameTypesEncoder group = registrations.gameTypesCount(games.size());
        for (int i = 0; i < games.size(); i++)
        {
            final GameOffer game = games.get(i);
            group.next()
                .putGameType(game.gameType(), 0)
                .seatsMin((short)game.seatsMin())
                .seatsMax((short)game.seatsMax())
                .startTimeoutMs(game.startTimeoutMs());
        }
    }

    private int encodeEvent()
    {
        events.wrapAndApplyHeader(record, 0, header)
            .eventSeq(outbox.eventSeq())
            .appliedCommandSeq(outbox.appliedCommandSeq())
            .position(outbox.position())
            .nodeSlot(node.slot())
            .putMessage(outbox.buffer(), outbox.offset(), outbox.length());
        outbox.advance();
        return MessageHeaderEncoder.ENCODED_LENGTH + events.encodedLength();
    }
}
