package io.muster.failover.simulation.model;

import io.muster.codecs.CommandBatchEncoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.RegisterNodeEncoder;
import io.muster.master.engine.settings.FeatureLevel;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToIntBiFunction;

/** The simplest possible node: it encodes batches of commands, and remembers the numbers of its link. */
final class ScriptedNode
{
    final int id;
    final NodeKind kind;
    long incarnation;
    long commandSeq;
    long receivedSeq;
    boolean isSilent;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final List<byte[]> commands = new ArrayList<>();
    private final UnsafeBuffer scratch = new UnsafeBuffer(new byte[512]);
    private final int capacity;
    private final List<String> games;

    /** @param games none for a session node. A game has two seats if its name ends with 2, and otherwise four. */
    ScriptedNode(final int id, final int capacity, final String... games)
    {
        this(id, games.length == 0 ? NodeKind.SESSION : NodeKind.GAME, capacity, games);
    }

    ScriptedNode(final int id, final NodeKind kind, final int capacity, final String... games)
    {
        this.id = id;
        this.capacity = capacity;
        this.games = List.of(games);
        this.kind = kind;
    }

    /** Adds a command to the next batch. @param encoding writes it at index 0, and returns its length. */
    void add(final ToIntBiFunction<UnsafeBuffer, MessageHeaderEncoder> encoding)
    {
        scratch.setMemory(0, scratch.capacity(), (byte)0);
        commands.add(Arrays.copyOf(scratch.byteArray(), encoding.applyAsInt(scratch, header)));
    }

    /** Adds a registration. @param host of all endpoints. */
    void addRegistration(final String host)
    {
        final boolean isSession = kind == NodeKind.SESSION;
        add((buffer, messageHeader) ->
        {
            final RegisterNodeEncoder command = new RegisterNodeEncoder().wrapAndApplyHeader(buffer, 0, messageHeader)
                .capacity(capacity).tcpPort(isSession ? 40_000 + id : 0).kind(kind).featureLevel(FeatureLevel.NEWEST);
            final RegisterNodeEncoder.GameTypesEncoder offers = command.gameTypesCount(games.size());
            games.forEach((game) -> offers.next().putGameType(GameTypes.bytesOf(game), 0)
                .seatsMin((short)1).seatsMax((short)(game.endsWith("2") ? 2 : 4)));

            return command.eventEndpoint(host + ':' + (20_000 + id)).playEndpoint(host + ':' + (30_000 + id))
                .playerHost(isSession ? host : "").webSocketUrl("").limit();
        });
    }

    /** Returns the added commands as the next batch of the link. Without commands it is a heartbeat. */
    DirectBuffer nextBatch()
    {
        final long firstSeq = commandSeq + 1;
        commandSeq += commands.size();

        return batch(incarnation, firstSeq, receivedSeq);
    }

    /** Returns the added commands as a batch with any numbers. */
    DirectBuffer batch(final long batchIncarnation, final long firstCommandSeq, final long ackedEventSeq)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final CommandBatchEncoder batch = new CommandBatchEncoder().wrapAndApplyHeader(buffer, 0, header)
            .nodeId(id).incarnation(batchIncarnation).firstCommandSeq(firstCommandSeq).ackedEventSeq(ackedEventSeq);
        final CommandBatchEncoder.CommandsEncoder group = batch.commandsCount(commands.size());
        commands.forEach((command) -> group.next().putMessage(command, 0, command.length));
        commands.clear();

        return new UnsafeBuffer(buffer.byteArray(), 0, batch.limit());
    }
}
