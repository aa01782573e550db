package io.muster.game.host;

import io.muster.codecs.DeclareCollectionDecoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.OfferSeatEncoder;
import io.muster.codecs.ReportDrainDecoder;
import io.muster.codecs.SeatDeclinedDecoder;
import io.muster.codecs.SlotsChangedEncoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.game.GameType;
import io.muster.game.Player;
import io.muster.game.Stage;
import io.muster.game.engine.EngineServers;
import io.muster.game.host.FakeWorldNodes.WorldRequest;
import io.muster.game.journal.Journal;
import io.muster.game.saved.SaveChannel;
import io.muster.game.spool.FaultyDisk;
import io.muster.game.store.StoreAgent;
import io.muster.game.store.StoreChannel;
import io.muster.game.store.StoreEnvironment;
import io.muster.game.stream.EventSender;
import io.muster.game.worker.MessageSummary;
import io.muster.game.worker.ScriptedGame;
import io.muster.game.worker.TestMessages;
import io.muster.node.link.LinkListener;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * A game host with its spool on one thread, a fake master and two fake world nodes. The instance 1 runs. A user has the
 * account with the same id.
 */
final class StoreFixture implements MasterPort
{
    static final long STORE_ID = 77;
    static final int SPOOL_BYTES_MAX = 256 * 1024;

    final Counters counters = new Counters();
    final List<SavingGame> games = new ArrayList<>();
    final List<String> log = new ArrayList<>();
    final TestMessages messages = new TestMessages();
    final FaultyDisk disk;
    final FakeWorldNodes world;
    final StoreAgent store;
    final GameHost host;
    final StoreChannel channel = new StoreChannel();
    LinkListener link;
    boolean isWorkerStuck;

    private final List<String> commands = new ArrayList<>();
    private long nowMs;

    /** @param storeId of the first slot table; 0 for none. */
    StoreFixture(final Path directory, final long storeId)
    {
        final FakeSessionNodes network = new FakeSessionNodes();
        final NanoClock clock = () -> TimeUnit.MILLISECONDS.toNanos(nowMs);
        disk = new FaultyDisk(directory);
        world = new FakeWorldNodes(network);
        store = new StoreAgent(
            channel, new StoreEnvironment(11, disk, SPOOL_BYTES_MAX, clock, () -> nowMs, log::add), counters);
        final GameSettings settings = new GameSettings(Settings.of(null, Map.of("game.workers", "1",
            "game.instancesMax", "10", "game.controlRing", "64k", "game.packetRing", "64k", "game.stuckMax", "3s")));
        final List<GameType> types = List.of(new SavingGame.Type("saving", false, games),
            new SavingGame.Type("members", true, games), new ScriptedGame.Type());
        host = new GameHost(settings, types, clock, counters, new HostEnvironment(
            this::join, network, Runnable::run, Journal::off, channel, new SaveChannel(),
            new EventSender(1, 1 << 16, () -> 0), new Random(1), new RecordingHostListener(), EngineServers.none(0)));
        link.onRegistered(1_000);
        if (storeId != 0)
        {
            slots(storeId, 41, 42);
        }
        event(messages.startInstance(1, "saving", 0));
    }

    private MasterPort join(final LinkListener listener)
    {
        link = listener;
        return this;
    }

    /** Sends the event that was just written to {@link #messages}. */
    void event(final int length)
    {
        link.onEvent(FrameSchema.templateId(messages.buffer, 0), messages.buffer, 0, length);
        work();
    }

    void slots(final long storeId, final int... nodeIds)
    {
        final SlotsChangedEncoder event = new SlotsChangedEncoder()
            .wrapAndApplyHeader(messages.buffer, 0, new MessageHeaderEncoder()).epoch(1).storeId(storeId);
        final SlotsChangedEncoder.NodesEncoder nodes = event.nodesCount(nodeIds.length);
        Arrays.stream(nodeIds).forEach((nodeId) -> nodes.next().nodeId(nodeId));
        event(event.limit());
    }

    /** Offers the seat with the number of the user. @param fence 0 for a visitor. */
    void offer(final long instanceId, final int user, final long fence, final String name)
    {
        final int length = messages.offerSeat(instanceId, user, user, name);
        new OfferSeatEncoder().wrap(messages.buffer, MessageHeaderEncoder.ENCODED_LENGTH)
            .accountId(fence == 0 ? 0 : user).fence(fence);
        event(length);
    }

    /** Seats a user in the instance 1, and forgets the commands so far. */
    Player seat(final int user, final long fence)
    {
        offer(1, user, fence, "player");
        serve();
        commands.clear();
        return games.get(0).players.get(games.get(0).players.size() - 1);
    }

    /** Lets the game of the instance 1 act in its next tick. */
    void inTick(final Consumer<Stage> action)
    {
        games.get(0).actions.add(action);
        advance(10);
    }

    /** Lets every request succeed, until none is left. @return the requests. */
    List<String> serve()
    {
        final List<String> served = new ArrayList<>();
        for (List<WorldRequest> requests = requests(); !requests.isEmpty(); requests = requests())
        {
            requests.forEach(world::succeed);
            requests.forEach((request) -> served.add(request.text()));
        }
        return served;
    }

    List<WorldRequest> requests()
    {
        work();
        return world.take();
    }

    /** Returns the only new request. */
    WorldRequest request()
    {
        final List<WorldRequest> requests = requests();
        assertEquals(1, requests.size(), requests.toString());
        return requests.get(0);
    }

    /** Returns and removes the commands to the master. */
    List<String> commands()
    {
        work();
        final List<String> sent = List.copyOf(commands);
        commands.clear();
        return sent;
    }

    void advance(final int ms)
    {
        work();
        for (int i = 0; i < ms; i += 5)
        {
            nowMs += 5;
            work();
        }
    }

    void work()
    {
        int work;
        do
        {
            work = (isWorkerStuck ? host.agent().doWork() : host.doWork()) + store.doWork();
        }
        while (work > 0);
    }

    @Override
    public int poll(final long nowNs)
    {
        return 0;
    }

    @Override
    public boolean send(final DirectBuffer buffer, final int offset, final int length)
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, offset);
        return commands.add(switch (header.templateId())
        {
            case SeatDeclinedDecoder.TEMPLATE_ID ->
                "declined " + new SeatDeclinedDecoder().wrapAndApplyHeader(buffer, offset, header).code();
            case ReportDrainDecoder.TEMPLATE_ID ->
                "left " + new ReportDrainDecoder().wrapAndApplyHeader(buffer, offset, header).left();
            case DeclareCollectionDecoder.TEMPLATE_ID -> "collection " +
                Keyword.text(new DeclareCollectionDecoder().wrapAndApplyHeader(buffer, offset, header).collection());
            default -> MessageSummary.of(buffer, offset);
        });
    }

    /** Ends the process as a kill does. */
    @Override
    public void close()
    {
        disk.close();
    }
}
