package io.muster.failover.shared;

import io.muster.game.Attribute;
import io.muster.game.Game;
import io.muster.game.GameType;
import io.muster.game.LeaveReason;
import io.muster.game.Player;
import io.muster.game.Stage;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A game that does what its players order, and sends nothing else. An input is a text with orders, separated by
 * semicolons. The parameter bytes are orders too, which run in {@code init} as if seat 0 had sent them.
 * <pre>
 *   echo TEXT, send SEAT TEXT, broadcast TEXT   send an event
 *   count N                                     send the events 1 to N to the sender
 *   state KEY TEXT, own-state KEY TEXT          set a state for all, or for the sender
 *   farewell TEXT                               broadcast the text in terminate
 *   announce                                    from now on, broadcast "join NAME", "leave NAME REASON",
 *                                               "disconnect NAME", "reconnect NAME", "spectate NAME", "unspectate NAME"
 *   whoami                                      send "NAME match=ID queue=QUEUE code=CODE ticket={...} data=JOIN_DATA"
 *   whisper SPECTATOR TEXT, dismiss SPECTATOR TEXT    send to a spectator, or release it
 *   services                                     send "[puppet]" if ServiceLoader finds this game type, else "[]"
 *   release SEAT TEXT, end, throw TEXT
 *   spin, quit                                   be stopped: broadcast in an endless loop, or call System.exit(0)
 *   exit, hoard                                  end the node from code of the JDK: exit, or fill the heap for good
 *   decline TEXT, accept                         decline all who want to enter, or accept them again
 *   lock, unlock, unlist, list, label TEXT, map WORD
 *   result RANK..., rank USER_ID=RANK...         report a result by seat, or by player
 * </pre>
 * A user whose join data is "decline TEXT" is declined with that text.
 */
public final class Puppet implements Game
{
    /** The name of the game type. */
    public static final String NAME = "puppet";

    /** Eight seats and two spectators. */
    public static final class Type implements GameType
    {
        @Override
        public String name()
        {
            return NAME;
        }

        @Override
        public int seatsMax()
        {
            return 8;
        }

        @Override
        public int spectatorsMax()
        {
            return 2;
        }

        @Override
        public List<Attribute> attributes()
        {
            return List.of(Attribute.word("map"));
        }

        @Override
        public Game newGame()
        {
            return new Puppet();
        }
    }

    private static final String DECLINE = "decline ";
    private static final List<ByteBuffer> HOARD = new LinkedList<>();

    private Stage stage;
    private String farewell;
    private String declineText;
    private boolean isAnnouncing;

    @Override
    public void init(final Stage newStage)
    {
        stage = newStage;
        final DirectBuffer orders = stage.parameters().bytes();
        stage.description().set("map", stage.parameters().word("map", "none"));
        input(0, orders, 0, orders.capacity());
    }

    @Override
    public boolean joinAttempt(final int seat, final Player player)
    {
        final String joinData = textOf(player.joinData());
        final String text = joinData.startsWith(DECLINE) ? joinData.substring(DECLINE.length()) : declineText;
        return text == null || stage.decline(text);
    }

    @Override
    public boolean spectateAttempt(final int spectator, final Player player)
    {
        return joinAttempt(NO_SEAT, player);
    }

    @Override
    public void join(final int seat, final Player player)
    {
        announce("join " + player.name());
    }

    @Override
    public void leave(final int seat, final Player player, final LeaveReason reason)
    {
        announce("leave " + player.name() + " " + reason);
    }

    @Override
    public void disconnect(final int seat)
    {
        announce("disconnect " + stage.player(seat).name());
    }

    @Override
    public void reconnect(final int seat)
    {
        announce("reconnect " + stage.player(seat).name());
    }

    @Override
    public void spectatorJoined(final int spectator, final Player player)
    {
        announce("spectate " + player.name());
    }

    @Override
    public void spectatorLeft(final int spectator, final Player player)
    {
        announce("unspectate " + player.name());
    }

    @Override
    public void terminate()
    {
        if (farewell != null)
        {
            broadcast(farewell);
        }
    }

    @Override
    public void input(final int seat, final DirectBuffer payload, final int offset, final int length)
    {
        for (final String order : payload.getStringWithoutLengthUtf8(offset, length).split(";"))
        {
            obey(seat, head(order.strip()), tail(order.strip()));
        }
    }

    private void obey(final int seat, final String verb, final String rest)
    {
        final DirectBuffer tail = bytesOf(tail(rest));
        switch (verb)
        {
            case "echo" -> send(seat, rest);
            case "send" -> send(number(rest), tail(rest));
            case "broadcast" -> broadcast(rest);
            case "count" -> IntStream.rangeClosed(1, number(rest)).forEach((i) -> send(seat, Integer.toString(i)));
            case "state" -> stage.broadcastState(number(rest), tail, 0, tail.capacity());
            case "own-state" -> stage.sendState(seat, number(rest), tail, 0, tail.capacity());
            case "farewell" -> farewell = rest;
            case "announce" -> isAnnouncing = true;
            case "whoami" -> send(seat, describe(stage.player(seat)));
            case "services" -> send(seat,
                ServiceLoader.load(GameType.class).stream().map((it) -> it.get().name())
                    .filter(NAME::equals).toList().toString());
            case "whisper" -> stage.sendToSpectator(number(rest), tail, 0, tail.capacity());
            case "dismiss" -> stage.releaseSpectator(number(rest), tail(rest));
            case "release" -> stage.releaseSeat(number(rest), tail(rest));
            case "end" -> stage.end();
            case "throw" -> throw new IllegalStateException(rest);
            case "spin" -> spin();
            case "quit" -> IntStream.of(0).forEach(System::exit);
            case "exit" -> exit();
            // This stream has no checks, so the node cannot stop it.
            case "hoard" -> Character.toString(4096).repeat(1 << 22).chars().mapToObj(ByteBuffer::allocate)
                .forEach(HOARD::add);
            case "decline" -> declineText = rest;
            case "accept" -> declineText = null;
            case "lock", "unlock" -> stage.room().lock(verb.equals("lock"));
            case "unlist", "list" -> stage.room().unlist(verb.equals("unlist"));
            case "label" -> stage.room().label(rest);
            case "map" -> stage.description().set("map", rest);
            case "result" -> stage.result(Arrays.stream(rest.split(" ")).mapToInt(Integer::parseInt).toArray());
            case "rank" -> stage.result(Arrays.stream(rest.split(" ")).map((it) -> it.split("=")).collect(
                Collectors.toMap((it) -> new Player(Long.parseLong(it[0]), ""), (it) -> Integer.valueOf(it[1]))));
            default -> announce(verb.isEmpty() ? null : "unknown " + verb);
        }
    }

    /** The node does not guard a method handle that is looked up, so this ends the process. */
    private static void exit()
    {
        try
        {
            MethodHandles.lookup().findStatic(System.class, "exit", MethodType.methodType(void.class, int.class))
                .invoke(0);
        }
        catch (final Throwable ex)
        {
            throw new IllegalStateException(ex);
        }
    }

    private void spin()
    {
        while (true)
        {
            final long endNs = System.nanoTime() + 50_000_000;
            while (System.nanoTime() - endNs < 0)
            {
                Thread.onSpinWait();
            }
            broadcast("spinning");
        }
    }

    private String describe(final Player player)
    {
        return player.name() + " match=" + stage.matchId() + " queue=" + stage.queue() +
            " code=" + stage.room().code() + " ticket=" + player.ticket() + " data=" + textOf(player.joinData());
    }

    private void announce(final String text)
    {
        if (isAnnouncing && text != null)
        {
            broadcast(text);
        }
    }

    private void send(final int seat, final String text)
    {
        final DirectBuffer bytes = bytesOf(text);
        stage.send(seat, bytes, 0, bytes.capacity());
    }

    private void broadcast(final String text)
    {
        final DirectBuffer bytes = bytesOf(text);
        stage.broadcast(bytes, 0, bytes.capacity());
    }

    private static int number(final String text)
    {
        return Integer.parseInt(head(text));
    }

    private static String head(final String text)
    {
        return text.split(" ", 2)[0];
    }

    private static String tail(final String text)
    {
        return text.contains(" ") ? text.split(" ", 2)[1] : "";
    }

    /** Returns a text in UTF-8, such as the orders of an input. */
    public static DirectBuffer bytesOf(final String text)
    {
        return new UnsafeBuffer(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String textOf(final DirectBuffer bytes)
    {
        return bytes.getStringWithoutLengthUtf8(0, bytes.capacity());
    }
}
