package io.muster.master.engine.workload;

import io.muster.codecs.GameTypes;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.OfferSeatDecoder;
import io.muster.codecs.StartInstanceDecoder;
import io.muster.codecs.UserEnteredDecoder;
import io.muster.codecs.UserMessageDecoder;
import io.muster.codecs.UserSeatedDecoder;
import io.muster.codecs.UserUnseatedDecoder;
import io.muster.master.engine.BatchBuilder;
import io.muster.master.engine.Engine;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;

import java.util.Arrays;
import java.util.Random;

/**
 * Generates the commands of players on two session nodes and two game nodes. They log in, create or join instances,
 * leave, disconnect and return. Each step is drawn from a seed.
 */
public final class SyntheticLogWriter
{
    private static final int BATCH_COMMANDS = 64;
    private static final int SESSIONS = 2;
    private static final byte[] ARENA = GameTypes.bytesOf("arena");
    private static final byte[] CHESS = GameTypes.bytesOf("chess2");

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final UserEnteredDecoder entered = new UserEnteredDecoder();
    private final UserSeatedDecoder seated = new UserSeatedDecoder();
    private final UserUnseatedDecoder unseated = new UserUnseatedDecoder();
    private final UserMessageDecoder message = new UserMessageDecoder();
    private final StartInstanceDecoder started = new StartInstanceDecoder();
    private final OfferSeatDecoder offered = new OfferSeatDecoder();
    private final Random random;
    private final Engine engine;
    private final SyntheticLog script;
    private final SyntheticNode[] sessions = new SyntheticNode[SESSIONS];
    private final SyntheticNode[] games = new SyntheticNode[2];
    private final long[] userIds;
    private final long[] requestSeqs;
    private final long[] instanceIds;
    private final boolean[] areBusy;
    private final long[] eventSeqs;
    private final long[] connectionIds;
    private final Long2LongHashMap playerOfUser = new Long2LongHashMap(-1);
    private final long[] openInstances = new long[64];
    private long timestampMs = 1_700_000_000_000L;

    /**
     * @param engine  a new engine, which applies the commands.
     * @param script  receives the log.
     * @param players on both session nodes together.
     * @param seed    of the random steps.
     */
    public SyntheticLogWriter(final Engine engine, final SyntheticLog script, final int players, final long seed)
    {
        this.engine = engine;
        this.script = script;
        random = new Random(seed);
        userIds = new long[players];
        requestSeqs = new long[players];
        instanceIds = new long[players];
        areBusy = new boolean[players];
        eventSeqs = new long[players];
        connectionIds = new long[players];
        Arrays.setAll(connectionIds, (player) -> player);
        for (int i = 0; i < SESSIONS; i++)
        {
            sessions[i] = new SyntheticNode(1 + i, engine, script);
            sessions[i].commands().registerSession(1 + i);
            sessions[i].send(timestampMs);
            games[i] = new SyntheticNode(11 + i, engine, script);
            games[i].commands().registerGame(11 + i, 1_000_000, "arena", "chess2");
            games[i].send(timestampMs);
        }
    }

    /** Generates entries until the log has a number of commands. */
    public void write(final long commands)
    {
        for (int round = 0; script.commands() < commands; round++)
        {
            timestampMs += 1;
            if (round % 100 == 0)
            {
                engine.tick(timestampMs, script.positionAfter(0));
                script.tick(timestampMs);
            }
            for (int i = 0; i < SESSIONS; i++)
            {
                play(i);
                sessions[i].send(timestampMs);
                sessions[i].receive(this::onSessionEvent);
            }
            for (final SyntheticNode game : games)
            {
                final BatchBuilder batch = game.commands();
                game.receive((buffer, offset) -> onGameEvent(batch, buffer, offset));
                game.send(timestampMs);
            }
        }
    }

    private void play(final int session)
    {
        final BatchBuilder batch = sessions[session].commands();
        while (batch.count() < BATCH_COMMANDS)
        {
            final int player = random.nextInt(userIds.length / SESSIONS) * SESSIONS + session;
            if (!areBusy[player])
            {
                step(batch, player);
            }
        }
    }

    private void step(final BatchBuilder batch, final int player)
    {
        areBusy[player] = true;
        final long userId = userIds[player];
        final int choice = random.nextInt(100);
        if (userId == 0)
        {
            batch.enter(newConnectionOf(player), player + 1, "player-" + player);
        }
        else if (choice < 3)
        {
            batch.detach(userId, connectionIds[player]).resume(newConnectionOf(player), userId, eventSeqs[player]);
        }
        else if (choice < 5)
        {
            batch.leave(userId, connectionIds[player]);
            userIds[player] = 0;
            instanceIds[player] = 0;
            areBusy[player] = false;
        }
        else if (instanceIds[player] != 0)
        {
            batch.quit(userId, ++requestSeqs[player], eventSeqs[player], instanceIds[player]);
        }
        else
        {
            final long instanceId = openInstances[random.nextInt(openInstances.length)];
            if (choice < 30 || instanceId == 0)
            {
                batch.create(userId, ++requestSeqs[player], eventSeqs[player], choice < 50 ? ARENA : CHESS, 0);
            }
            else
            {
                batch.join(userId, ++requestSeqs[player], eventSeqs[player], instanceId);
            }
        }
    }

    private long newConnectionOf(final int player)
    {
        connectionIds[player] += userIds.length;
        return connectionIds[player];
    }

    private void onSessionEvent(final DirectBuffer buffer, final int offset)
    {
        header.wrap(buffer, offset);
        switch (header.templateId())
        {
            case UserEnteredDecoder.TEMPLATE_ID -> on(entered.wrapAndApplyHeader(buffer, offset, header));
            case UserSeatedDecoder.TEMPLATE_ID ->
            {
                seated.wrapAndApplyHeader(buffer, offset, header);
                setInstance(seated.userId(), seated.instanceId());
            }
            case UserUnseatedDecoder.TEMPLATE_ID ->
                setInstance(unseated.wrapAndApplyHeader(buffer, offset, header).userId(), 0);
            case UserMessageDecoder.TEMPLATE_ID -> on(message.wrapAndApplyHeader(buffer, offset, header));
            default ->
            {
            }
        }
    }

    private void on(final UserEnteredDecoder event)
    {
        final int player = (int)(event.connectionId() % userIds.length);
        userIds[player] = event.userId();
        requestSeqs[player] = event.requestSeq();
        eventSeqs[player] = event.eventSeq();
        instanceIds[player] = event.instanceId();
        areBusy[player] = false;
        playerOfUser.put(event.userId(), player);
    }

    private void setInstance(final long userId, final long instanceId)
    {
        final int player = playerOf(userId);
        if (player >= 0)
        {
            instanceIds[player] = instanceId;
        }
    }

    private void on(final UserMessageDecoder event)
    {
        final int player = playerOf(event.userId());
        if (player >= 0)
        {
            eventSeqs[player] = event.eventSeq();
            areBusy[player] &= event.requestSeq() == 0;
        }
    }

    /** Returns the player of a user that has not logged out, or -1. */
    private int playerOf(final long userId)
    {
        final int player = (int)playerOfUser.get(userId);
        return player >= 0 && userIds[player] == userId ? player : -1;
    }

    private void onGameEvent(final BatchBuilder batch, final DirectBuffer buffer, final int offset)
    {
        header.wrap(buffer, offset);
        if (header.templateId() == StartInstanceDecoder.TEMPLATE_ID)
        {
            started.wrapAndApplyHeader(buffer, offset, header);
            batch.started(started.instanceId());
            openInstances[random.nextInt(openInstances.length)] = started.instanceId();
        }
        else if (header.templateId() == OfferSeatDecoder.TEMPLATE_ID)
        {
            onOffer(batch, offered.wrapAndApplyHeader(buffer, offset, header));
        }
    }

    private void onOffer(final BatchBuilder batch, final OfferSeatDecoder event)
    {
        final int choice = random.nextInt(100);
        if (choice < 3)
        {
            batch.declined(event.instanceId(), event.userId());
        }
        else
        {
            batch.accepted(event.instanceId(), event.userId());
        }
        if (choice > 90)
        {
            batch.ended(event.instanceId());
        }
        else if (choice > 88)
        {
            batch.released(event.instanceId(), event.userId());
        }
    }
}
