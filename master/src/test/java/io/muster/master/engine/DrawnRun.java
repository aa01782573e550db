package io.muster.master.engine;

import io.muster.codecs.DefineAreaEncoder;
import io.muster.codecs.DeregisterNodeDecoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.LayerPolicy;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.PutQueueEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RegisterNodeDecoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.master.engine.event.EventObserver;
import io.muster.master.engine.mailbox.MailboxMessage;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;

import static io.muster.codecs.frame.MusterFrames.FRAMES;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** An engine with a node of each kind and four users, which send messages of {@link SchemaMessages}. */
final class DrawnRun implements EventObserver
{
    static final List<Integer> REQUESTS = SchemaMessages.templatesOf("player>master");

    private static final int USERS = 4;
    private static final List<List<Integer>> COMMANDS = Stream.of("session", "game", "match", "world")
        .map((kind) -> SchemaMessages.templatesOf(kind + ">master").stream()
        .filter((id) -> id != RegisterNodeDecoder.TEMPLATE_ID && id != DeregisterNodeDecoder.TEMPLATE_ID).toList())
        .toList();

    private final Map<String, Long> likelyValues = new HashMap<>();
    private final Map<Long, Long> requestSeqs = new HashMap<>();
    private final Map<Long, Long> eventSeqs = new HashMap<>();
    private final Random random;
    private final SchemaMessages messages;
    private final TestLog log;
    private final List<TestNode> nodes;

    DrawnRun(final long seed, final int featureLevel)
    {
        random = new Random(seed);
        messages = new SchemaMessages(random, likelyValues);
        log = TestLog.atLevel(featureLevel);
        log.engine().observe(this);
        nodes = List.of(TestNode.session(log, 1).up(), TestNode.game(log, 2, 9, "arena").up(),
            TestNode.match(log, 3).up(), TestNode.world(log, 4).up());
        final UnsafeBuffer area = new UnsafeBuffer(new byte[128]);
        final DefineAreaEncoder encoder = new DefineAreaEncoder()
            .wrapAndApplyHeader(area, 0, new MessageHeaderEncoder()).area(Keyword.of("town")).gameType("arena")
            .idleMs(1_000).layersMax(2).capacity((short)2).policy(LayerPolicy.values()[0]);
        encoder.attributesCount(0);
        log.apply(area, encoder.limit());
        likelyValues.put("area", Keyword.of("town"));
        likelyValues.put("queue", Keyword.of("duel"));
        send(2, (it) -> it.add((buffer, at) -> new PutQueueEncoder()
            .wrapAndApplyHeader(buffer, at, new MessageHeaderEncoder())
            .commandId(-1).queue(Keyword.of("duel")).timeoutMs(60_000).putDefinition(new byte[1], 0, 1)
            .encodedLength()));
        send(3, (it) -> it.offerStore(10, 20, 30, 0));
        send(0, (it) -> it.enterAccount(1, 1, 0, "ann").enterAccount(2, 2, 0, "bob").enterAccount(3, 3, 0, "cid")
            .enter(4, 904, "dan"));
    }

    /** Sends a request of a user. @return true if the master has refused nothing. */
    boolean request(final int templateId)
    {
        final long userId = 1 + random.nextInt(USERS);
        final long requestSeq = requestSeqs.merge(userId, 1L, Long::sum);
        final UnsafeBuffer request = messages.draw(templateId);
        request.putLong(MessageHeaderEncoder.ENCODED_LENGTH, requestSeq);
        if (random.nextInt(8) == 0)
        {
            request.putByte(random.nextInt(request.capacity()), (byte)random.nextInt());
        }
        final long refusals = refusals();
        send(0, (it) -> it.ack(userId, eventSeqs.getOrDefault(userId, 0L))
            .request(userId, requestSeq, request, request.capacity()));
        final boolean isGranted = refusals() == refusals;

        final long instanceId = likelyValues.getOrDefault("instanceId", 1L);
        send(1, (it) -> it.started(instanceId).accepted(instanceId, userId));
        return isGranted;
    }

    private long refusals()
    {
        return Stream.of(RefusalCode.values()).filter((it) -> it.ordinal() < RefusalCode.SBE_UNKNOWN.ordinal())
            .mapToLong(log.engine()::refusals).sum();
    }

    /** Sends any command of any node. */
    void command()
    {
        final int node = random.nextInt(nodes.size());
        final List<Integer> templates = COMMANDS.get(node);
        final UnsafeBuffer command = messages.draw(templates.get(random.nextInt(templates.size())));
        send(node, (it) -> it.add((buffer, offset) ->
        {
            buffer.putBytes(offset, command.byteArray());
            return command.capacity() - MessageHeaderEncoder.ENCODED_LENGTH;
        }));
    }

    void tick()
    {
        nodes.forEach(TestNode::heartbeat);
        log.advanceByOneTick(random.nextInt(1_000));
    }

    /** Adds a replica from a snapshot, which must agree from here on. */
    void restore()
    {
        log.addRestoredReplica();
    }

    private void send(final int index, final Consumer<BatchBuilder> commands)
    {
        final TestNode node = nodes.get(index);
        if (!node.isUp())
        {
            node.register();
        }
        node.receive(0, (buffer, offset) -> offset);
        node.sendOrDrop(commands);
    }

    @Override
    public void onEvent(final int nodeId, final DirectBuffer event, final int length)
    {
        assertTrue(FRAMES.isWhole(event, 0, length), () -> FRAMES.nameOf(FrameSchema.templateId(event, 0)));
        messages.learnIds(event);
    }

    @Override
    public void onUserMessage(final long userId, final MailboxMessage message)
    {
        onEvent(0, message.buffer(), message.length());
        eventSeqs.merge(userId, message.eventSeq(), Math::max);
    }
}
