package io.muster.bots.bot;

import io.muster.client.Player;
import io.muster.client.chat.ChatChannel;
import io.muster.game.bot.BotRefusal;
import io.muster.game.bot.BotSeat;
import io.muster.game.runner.JsonValues;
import io.muster.game.typed.wire.GameShape;
import io.muster.game.typed.wire.Mirror;
import io.muster.game.typed.wire.Shape;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** A seat of a bot. The polling thread writes its state and events, the script reads them, and its lock guards both. */
final class MirroredSeat implements BotSeat
{
    private static final long ACK_EVERY_NS = TimeUnit.MILLISECONDS.toNanos(250);

    /** Rises with each seat of the bot. */
    final long serial;
    private final BotLink link;
    private final ScriptThread thread;
    private final String game;
    private final long instanceId;
    private final int number;
    private final Mirror mirror = new Mirror();
    private final Map<String, Queue<Map<String, Object>>> events = new HashMap<>();
    private final Queue<byte[]> outputs = new ArrayDeque<>();
    private final Set<Class<?>> checkedViews = new HashSet<>();
    private volatile boolean isOpen = true;
    /** The newest input for which the SDK had no room, or null. The script may wait for the effect of that input. */
    private DirectBuffer waiting;
    private boolean readsChat;
    private long sentNs = System.nanoTime();

    MirroredSeat(final BotLink link, final long serial)
    {
        this.serial = serial;
        this.link = link;
        thread = link.thread;
        game = link.player.gameType();
        instanceId = link.player.instanceId();
        number = link.player.seat();
    }

    @Override
    public String game()
    {
        return game;
    }

    @Override
    public long instanceId()
    {
        return instanceId;
    }

    @Override
    public int number()
    {
        return number;
    }

    @Override
    public boolean isOpen()
    {
        return isOpen;
    }

    @Override
    public <T extends Record> T state(final Class<T> view)
    {
        thread.await("the first state of " + game, () -> !isOpen || hasState());
        final Map<String, Object> state;
        synchronized (this)
        {
            if (!hasState())
            {
                throw new BotRefusal("the state of " + game, "NOT_SEATED", "the seat has closed before any state");
            }
            check(view, mirror.shape().state());
            state = mirror.state();
        }
        return RecordViews.read(state, view);
    }

    private synchronized boolean hasState()
    {
        return mirror.tick() != 0;
    }

    private void check(final Class<?> view, final Shape shape)
    {
        if (!checkedViews.contains(view))
        {
            RecordViews.checkNames(view, shape);
            checkedViews.add(view);
        }
    }

    @Override
    public <T extends Record> T nextEvent(final Class<T> event)
    {
        final Map<String, Object> fields;
        synchronized (this)
        {
            if (mirror.shape() != null && !event.getSimpleName().equals(Mirror.Event.REFUSED))
            {
                check(event, memberOf(mirror.shape().events(), "event", event.getSimpleName()));
            }
            fields = eventsOf(event.getSimpleName()).poll();
        }
        return RecordViews.read(fields, event);
    }

    private Queue<Map<String, Object>> eventsOf(final String name)
    {
        return events.computeIfAbsent(name, (same) -> new ArrayDeque<>());
    }

    private Shape memberOf(final Shape all, final String kind, final String name)
    {
        final Shape.Member member = all.member(name);
        if (member == null)
        {
            throw new IllegalArgumentException(game + " has no " + kind + " " + name + ", only " +
                all.members().stream().map(Shape.Member::name).toList());
        }
        return member.shape();
    }

    @Override
    public void input(final String name, final Object... arguments)
    {
        thread.await("the types of " + game, () -> !isOpen || shape() != null);
        if (isOpen)
        {
            final List<Shape.Member> parameters = memberOf(shape().inputs(), "input", name).members();
            if (parameters.size() != arguments.length)
            {
                throw new IllegalArgumentException("the input " + name + " takes " +
                    parameters.stream().map(Shape.Member::name).toList() + ", and got " + arguments.length + " values");
            }
            final Map<String, Object> byName = new HashMap<>();
            for (int i = 0; i < arguments.length; i++)
            {
                byName.put(parameters.get(i).name(), plainOf(arguments[i]));
            }
            final DirectBuffer input = encode(name, byName);
            thread.post(() -> transmit(input));
        }
    }

    /** Returns a value as a mirror takes it. A tree of JSON has each whole number as a long. */
    private static Object plainOf(final Object value)
    {
        if (value instanceof Map<?, ?> fields)
        {
            final Map<Object, Object> plain = new HashMap<>();
            fields.forEach((name, it) -> plain.put(name, plainOf(it)));
            return plain;
        }
        return value instanceof Record ? plainOf(JsonValues.treeOf(value)) :
            value instanceof List<?> list ? list.stream().map(MirroredSeat::plainOf).toList() :
            value instanceof Long whole && whole == whole.intValue() ? (Object)whole.intValue() :
            value instanceof Enum<?> constant ? constant.name() : value;
    }

    private synchronized GameShape shape()
    {
        return mirror.shape();
    }

    private synchronized DirectBuffer encode(final String name, final Map<String, Object> arguments)
    {
        return mirror.input(name, arguments, 0);
    }

    @Override
    public void send(final byte[] input)
    {
        if (input.length > Player.INPUT_BYTES_MAX)
        {
            throw new IllegalArgumentException("an input has at most " + Player.INPUT_BYTES_MAX + " bytes");
        }
        final DirectBuffer copy = new UnsafeBuffer(input.clone());
        thread.post(() -> transmit(copy));
    }

    private void transmit(final DirectBuffer input)
    {
        sendWaiting();
        if (waiting != null)
        {
            link.observer.onInputDropped();
        }
        sentNs = System.nanoTime();
        waiting = input;
        sendWaiting();
    }

    private void sendWaiting()
    {
        if (waiting != null && (!isOpen || link.player.input(waiting, 0, waiting.capacity()) != 0))
        {
            waiting = null;
        }
    }

    @Override
    public synchronized byte[] nextOutput()
    {
        return outputs.poll();
    }

    @Override
    public void say(final String text)
    {
        final ChatChannel channel = ChatChannel.instance(instanceId);
        try
        {
            if (!readsChat)
            {
                link.call("the chat of " + game, () -> link.player.chat().join(channel, (message) -> {}));
                readsChat = true;
            }
            link.call("a chat message", () -> link.player.chat().send(channel, text));
        }
        catch (final BotRefusal refusal)
        {
            if (isOpen)
            {
                throw refusal;
            }
        }
    }

    @Override
    public void finish(final String result)
    {
        thread.post(() -> link.observer.onResult(instanceId, String.valueOf(result)));
    }

    @Override
    public void leave()
    {
        try
        {
            if (isOpen)
            {
                link.request("leaving " + game, () -> link.player.leave(instanceId));
            }
        }
        catch (final BotRefusal refusal)
        {
            if (isOpen)
            {
                throw refusal;
            }
        }
    }

    synchronized void onState(final int key, final DirectBuffer payload)
    {
        try
        {
            mirror.onState(key, payload);
        }
        catch (final IllegalArgumentException | IndexOutOfBoundsException ex)
        {
            // A game of bytes may use the keys of a typed game for anything.
            if (mirror.shape() != null)
            {
                throw ex;
            }
        }
        sortEvents();
    }

    synchronized void onOutput(final DirectBuffer payload)
    {
        final boolean isTyped = mirror.onEvent(payload);
        if (!isTyped || mirror.shape() == null)
        {
            final byte[] bytes = new byte[payload.capacity()];
            payload.getBytes(0, bytes);
            keep(outputs, bytes);
        }
        sortEvents();
    }

    private void sortEvents()
    {
        for (Mirror.Event event = mirror.nextEventAfterState(); event != null; event = mirror.nextEventAfterState())
        {
            keep(eventsOf(event.name()), event.fields());
        }
    }

    private static <T> void keep(final Queue<T> queue, final T next)
    {
        if (queue.size() == EVENTS_MAX)
        {
            queue.remove();
        }
        queue.add(next);
    }

    synchronized void onClosed()
    {
        mirror.onSeatClosed();
        sortEvents();
        isOpen = false;
        link.player.chat().leave(ChatChannel.instance(instanceId));
    }

    /** Acknowledges the state for a script that sends no inputs, as the SDKs do, so that its deltas stay small. */
    void poll(final long nowNs)
    {
        sendWaiting();
        if (nowNs - sentNs >= ACK_EVERY_NS)
        {
            sentNs = nowNs;
            synchronized (this)
            {
                if (mirror.shape() != null && mirror.isAckDue())
                {
                    final DirectBuffer ack = mirror.ack();
                    link.observer.onAck(link.player.input(ack, 0, ack.capacity()));
                }
            }
        }
    }
}
