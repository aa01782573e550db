package io.muster.master.engine;

import io.muster.codecs.NodeKind;
import io.muster.codecs.frame.FrameSchema;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.outbox.Outbox;
import io.muster.master.engine.outbox.OutboxReader;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** The simplest possible node: it sends commands, and reads its outbox in the first replica. */
public final class TestNode
{
    private final TestLog log;
    private final int nodeId;
    private final NodeKind kind;
    private final int capacity;
    private final String[] games;
    private final BatchBuilder batch = new BatchBuilder();
    private long incarnation;
    private long commandSeq;
    private long heardSeq;

    private TestNode(
        final TestLog log, final int nodeId, final NodeKind kind, final int capacity, final String... games)
    {
        this.log = log;
        this.nodeId = nodeId;
        this.kind = kind;
        this.capacity = capacity;
        this.games = games;
    }

    /** Creates a session node that has not registered. */
    public static TestNode session(final TestLog log, final int nodeId)
    {
        return new TestNode(log, nodeId, NodeKind.SESSION, 1_000);
    }

    /** Creates a game node that has not registered. */
    public static TestNode game(final TestLog log, final int nodeId, final int capacity, final String... games)
    {
        return new TestNode(log, nodeId, NodeKind.GAME, capacity, games);
    }

    /** Creates a match node that has not registered. */
    public static TestNode match(final TestLog log, final int nodeId)
    {
        return new TestNode(log, nodeId, NodeKind.MATCH, 1_000);
    }

    /** Creates a world node that has not registered. */
    public static TestNode world(final TestLog log, final int nodeId)
    {
        return new TestNode(log, nodeId, NodeKind.WORLD, 1);
    }

    /** Changes the build of the node, before it registers. */
    public TestNode build(final int featureLevel)
    {
        batch.featureLevel = featureLevel;
        return this;
    }

    /** Registers a new incarnation and skips the first events. */
    public TestNode up()
    {
        register();
        receive();
        return this;
    }

    /** Registers as a process that has just started, whose incarnation is the time. */
    public TestNode restart()
    {
        incarnation = log.timestampMs();
        return up();
    }

    /** Registers a new incarnation that has the saved games of an earlier one. */
    public void registerWithGamesOf(final long savedIncarnation)
    {
        batch.savedIncarnation = savedIncarnation;
        register();
        batch.savedIncarnation = 0;
    }

    /** Registers a new incarnation. */
    public ApplyResult register()
    {
        incarnation++;
        commandSeq = 0;
        heardSeq = 0;
        return send((it) -> it.register(nodeId, kind, capacity, games));
    }

    /** Sends the next commands, each once. */
    public ApplyResult send(final Consumer<BatchBuilder> commands)
    {
        batch.start(nodeId, incarnation, commandSeq + 1, heardSeq);
        commands.accept(batch);
        commandSeq += batch.count();
        return log.apply(batch);
    }

    /** Sends a command again under the number of the last command. */
    public ApplyResult sendAgain(final Consumer<BatchBuilder> command)
    {
        commandSeq--;
        return send(command);
    }

    /** Sends the next commands. If the master refuses the batch, later commands take their numbers. */
    void sendOrDrop(final Consumer<BatchBuilder> commands)
    {
        if (send(commands).isRefused())
        {
            commandSeq -= batch.count();
        }
    }

    /** Sends the next commands and returns the resulting events. */
    public List<String> exchange(final Consumer<BatchBuilder> commands)
    {
        send(commands);
        return receive();
    }

    /** Sends the last batch again. */
    public ApplyResult resend()
    {
        return log.apply(batch);
    }

    /** Sends a heartbeat. */
    public ApplyResult heartbeat()
    {
        return send((it) ->
        {
        });
    }

    /** Returns the events since the last call. The next batch acknowledges them. */
    public List<String> receive()
    {
        final List<String> lines = new ArrayList<>();
        final OutboxReader reader = new OutboxReader(outbox());
        reader.seek(heardSeq + 1);
        for (; reader.hasEvent(); reader.advance())
        {
            lines.add(EventText.of(reader.buffer(), reader.offset()));
            heardSeq = reader.eventSeq();
        }
        return lines;
    }

    /** Returns the events of one template since the last call, and skips all others. */
    public <T> List<T> receive(final int templateId, final BiFunction<DirectBuffer, Integer, T> decoding)
    {
        final List<T> events = new ArrayList<>();
        final OutboxReader reader = new OutboxReader(outbox());
        for (reader.seek(heardSeq + 1); reader.hasEvent(); reader.advance())
        {
            if (FrameSchema.templateId(reader.buffer(), reader.offset()) == templateId)
            {
                events.add(decoding.apply(reader.buffer(), reader.offset()));
            }
            heardSeq = reader.eventSeq();
        }
        return events;
    }

    /** Returns the number of commands sent in this incarnation. */
    public long commandSeq()
    {
        return commandSeq;
    }

    /** Returns the current incarnation. */
    public long incarnation()
    {
        return incarnation;
    }

    /** Returns the slot of this node's record in the first replica. */
    public int slot()
    {
        final NodeView nodes = log.engine().nodes();
        for (int slot = 0; slot < nodes.slotsUsed(); slot++)
        {
            if (nodes.isTaken(slot) && nodes.nodeId(slot) == nodeId)
            {
                return slot;
            }
        }
        throw new AssertionError("node " + nodeId + " is not known");
    }

    /** Returns the node's outbox in the first replica. */
    public Outbox outbox()
    {
        return log.engine().nodes().outbox(slot());
    }

    /** True if the node is up in the first replica. */
    public boolean isUp()
    {
        return log.engine().nodes().isUp(slot());
    }
}
