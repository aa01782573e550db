package io.muster.game.host;

import io.muster.game.GameType;
import io.muster.game.instance.InstanceCounters;
import io.muster.game.journal.Journal;
import io.muster.game.samples.Arena;
import io.muster.game.samples.ConnectFour;
import io.muster.game.worker.MessageSummary;
import io.muster.game.worker.PacketSplitter;
import io.muster.game.worker.ScriptedGame;
import io.muster.game.worker.TestMessages;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/** A complete game host on one thread, with two workers, connected to a fake master and fake session nodes. */
final class HostFixture
{
    static final int WORKERS = 2;

    final FakeMaster master = new FakeMaster();
    final FakeSessionNodes players = new FakeSessionNodes();
    final List<String> packets = new ArrayList<>();
    final RecordingHostListener reports = new RecordingHostListener();
    /** Tasks of the loader; the test runs them. */
    final List<Runnable> loading = new ArrayList<>();
    /** The index of a worker that is not run, or -1. */
    int stuckWorker = -1;
    boolean areAllStuck;
    final TestMessages messages = new TestMessages();
    final ScriptedGame.Type scriptedGames = new ScriptedGame.Type();
    final InstanceCounters counted;
    final GameAgent agent;
    private final Counters counters = new Counters();
    final GameHost host;
    private long nowNs;

    HostFixture()
    {
        this(Journal.off());
    }

    HostFixture(final Journal journal)
    {
        this(journal, "0");
    }

    /** @param bufferMax the setting game.bufferMax. */
    HostFixture(final Journal journal, final String bufferMax)
    {
        final List<GameType> types = List.of(scriptedGames, new Arena.Type(), new ConnectFour.Type());
        final GameSettings settings = new GameSettings(Settings.of(null, Map.of(
            "game.standbys", "false", // The scripted master assigns none.
            "game.workers", String.valueOf(WORKERS), "game.instancesMax", "1000", "game.outputsMax", "64k",
            "game.controlRing", "64k", "game.packetRing", "1m", "game.bufferMax", bufferMax)));
        players.listener = new PacketSplitter(
            (nodeId, buffer, index, length) -> packets.add(nodeId + " " + MessageSummary.of(buffer, index)));
        host = new GameHost(settings, types, () -> nowNs, counters,
            new HostEnvironment(master::join, players, loading::add, () -> journal, new Random(1), reports));
        counted = host.counted();
        agent = host.agent();
        agent.doWork();
    }

    void deliver(final int stream, final int length)
    {
        players.deliver(stream, messages.buffer, 0, length);
    }

    void input(final int stream, final long instanceId, final long userId, final long inputSeq, final String text)
    {
        deliver(stream, messages.seatInput(instanceId, userId, inputSeq, 0, text.getBytes()));
    }

    void attach(final int nodeId, final long instanceId, final long userId)
    {
        deliver(nodeId, messages.attachSeat(nodeId, instanceId, userId, 1, 0));
    }

    /** Starts an instance with an attached player in seat 0. */
    void seat(final long instanceId, final String gameType, final int seatsMax, final long userId)
    {
        master.sendEvent(master.messages.startInstance(instanceId, gameType, seatsMax));
        master.sendEvent(master.messages.offerSeat(instanceId, userId, 0, "player " + userId));
        attach(1, instanceId, userId);
        work();
    }

    void work()
    {
        int work;
        do
        {
            work = agent.doWork();
            for (int i = 0; i < WORKERS; i++)
            {
                work += i == stuckWorker || areAllStuck ? 0 : host.workers().get(i).doWork();
            }
        }
        while (work > 0);
    }

    void advance(final int ms)
    {
        for (int i = 0; i < ms; i++)
        {
            nowNs += TimeUnit.MILLISECONDS.toNanos(1);
            work();
        }
    }

    /** Returns the number of malformed packets that the game agent dropped. */
    long malformed()
    {
        return agent.counters.packetsMalformed.get();
    }

    /** Returns and removes the packets that were sent to session nodes. */
    List<String> packets()
    {
        final List<String> sent = List.copyOf(packets);
        packets.clear();
        return sent;
    }
}
