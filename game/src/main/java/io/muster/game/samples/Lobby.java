package io.muster.game.samples;

import io.muster.game.Game;
import io.muster.game.GameType;
import io.muster.game.LoadingGame;
import io.muster.game.GameParameters;
import io.muster.game.Player;
import io.muster.game.LeaveReason;
import io.muster.game.Stage;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * A lobby: players chat until enough of them are present, and ten seconds later the lobby closes. It demonstrates the
 * features that {@link ConnectFour} and {@link Arena} do not use.
 * <ul>
 * <li><b>Parameters</b>: {@code players}, the number of players that starts the countdown (2); {@code language}, whose
 * rude words are masked (en); and, as bytes, a welcome message for each player who joins.</li>
 * <li><b>Players</b>: each sends its role as join data, at most {@link #ROLE_BYTES_MAX} bytes of text. A line that
 * begins with {@code /team} is sent to the player's team only.</li>
 * <li><b>Events and states</b>: a chat line is an event, so every player receives it. The list of players and the
 * countdown are states, of which only the newest value matters.</li>
 * <li><b>Room</b>: its label in lists is the welcome message, or else names the first player.</li>
 * <li><b>Timers</b>: one per seat limits a player to one line per second, and one runs the countdown.</li>
 * </ul>
 * All messages are UTF-8 text. That is simple, and allocates a little: one line per second and player.
 */
public final class Lobby implements LoadingGame
{
    /** The key of the state that lists the players, one per line. */
    public static final int PLAYERS_KEY = 0;

    /** The key of the state with the seconds until the lobby closes; empty while there are too few players. */
    public static final int COUNTDOWN_KEY = 1;

    /** Maximum length of a player's role, in bytes. */
    public static final int ROLE_BYTES_MAX = 16;

    /** Describes the lobby to its host. */
    public static final class Type implements GameType
    {
        @Override
        public String name()
        {
            return "lobby";
        }

        @Override
        public int seatsMax()
        {
            return SEATS_MAX;
        }

        @Override
        public int ticksPerSecond()
        {
            return TICKS_PER_SECOND;
        }

        @Override
        public boolean wantsStandby()
        {
            return true;
        }

        @Override
        public Game newGame()
        {
            return new Lobby();
        }
    }

    private static final int TICKS_PER_SECOND = 10;
    private static final int COUNTDOWN_SECONDS = 10;
    /** The timers with lower numbers belong to the seats. */
    private static final int COUNTDOWN_TIMER = GameType.SEATS_MAX;
    private static final String TEAM_PREFIX = "/team ";

    private final ExpandableArrayBuffer text = new ExpandableArrayBuffer();
    private Stage stage;
    private Pattern rudeWords;
    private int secondsLeft;

    @Override
    public long load(final GameParameters parameters) throws IOException
    {
        final String file = "rude-words-" + parameters.word("language", "en") + ".txt";
        try (InputStream in = Lobby.class.getResourceAsStream(file))
        {
            if (in == null)
            {
                throw new IllegalArgumentException("there is no " + file);
            }
            final byte[] words = in.readAllBytes();
            rudeWords = Pattern.compile(
                "(?iU)\\b(" + new String(words, StandardCharsets.UTF_8).strip().replaceAll("\\s+", "|") + ")\\b");
            final CRC32 checksum = new CRC32();
            checksum.update(words);
            return checksum.getValue();
        }
    }

    @Override
    public void init(final Stage newStage)
    {
        stage = newStage;
        final DirectBuffer welcome = stage.parameters().bytes();
        stage.room().label(welcome.getStringWithoutLengthUtf8(0, welcome.capacity()));
    }

    @Override
    public boolean joinAttempt(final int seat, final Player player)
    {
        return player.joinData().capacity() <= ROLE_BYTES_MAX;
    }

    @Override
    public void join(final int seat, final Player player)
    {
        final DirectBuffer welcome = stage.parameters().bytes();
        if (welcome.capacity() > 0)
        {
            stage.send(seat, welcome, 0, welcome.capacity());
        }
        else if (stage.room().label().capacity() == 0)
        {
            stage.room().label("the lobby of " + player.name());
        }
        updatePlayers();
    }

    @Override
    public void leave(final int seat, final Player player, final LeaveReason reason)
    {
        stage.cancelTimer(seat);
        broadcast(player.name() + (reason == LeaveReason.LEFT ? " has left" : " was away too long"));
        updatePlayers();
    }

    @Override
    public void disconnect(final int seat)
    {
        updatePlayers();
    }

    @Override
    public void reconnect(final int seat)
    {
        updatePlayers();
    }

    @Override
    public void input(final int seat, final DirectBuffer payload, final int offset, final int length)
    {
        if (stage.ticksUntil(seat) > 0)
        {
            return;
        }

        stage.setTimer(seat, TICKS_PER_SECOND);
        final String line = rudeWords.matcher(payload.getStringWithoutLengthUtf8(offset, length)).replaceAll("***");
        final Player player = stage.player(seat);
        if (line.startsWith(TEAM_PREFIX))
        {
            sendToTeam(player.team(), player.name() + " to the team: " + line.substring(TEAM_PREFIX.length()));
        }
        else
        {
            broadcast(player.name() + ": " + line);
        }
    }

    @Override
    public void nodeStopping()
    {
        broadcast("the lobby closes because its server stops");
        stage.end();
    }

    @Override
    public void timer(final int timer)
    {
        if (timer == COUNTDOWN_TIMER)
        {
            secondsLeft--;
            showCountdown(String.valueOf(secondsLeft));
            if (secondsLeft == 0)
            {
                broadcast("the lobby closes");
                stage.end();
            }
        }
    }

    /** The host saves the players and the timers. */
    @Override
    public int snapshot(final MutableDirectBuffer buffer, final int offset)
    {
        buffer.putInt(offset, secondsLeft);
        return Integer.BYTES;
    }

    @Override
    public void restore(final DirectBuffer buffer, final int offset, final int length)
    {
        secondsLeft = buffer.getInt(offset);
    }

    /** Sends the list of players, and starts or stops the countdown. */
    private void updatePlayers()
    {
        final StringBuilder list = new StringBuilder();
        int present = 0;
        for (int seat = 0; seat < stage.seatsMax(); seat++)
        {
            final Player player = stage.player(seat);
            if (player != null)
            {
                final DirectBuffer role = player.joinData();
                list.append(player.name()).append(' ').append(role.getStringWithoutLengthUtf8(0, role.capacity()))
                    .append(stage.isDisconnected(seat) ? " (away)\n" : "\n");
                present += stage.isDisconnected(seat) ? 0 : 1;
            }
        }
        stage.broadcastState(PLAYERS_KEY, text, 0, text.putStringWithoutLengthUtf8(0, list.toString()));
        countDown(present >= stage.parameters().number("players", 2));
    }

    private void countDown(final boolean isEnabled)
    {
        if (isEnabled && stage.ticksUntil(COUNTDOWN_TIMER) == 0)
        {
            secondsLeft = COUNTDOWN_SECONDS;
            stage.repeatTimer(COUNTDOWN_TIMER, TICKS_PER_SECOND);
            showCountdown(String.valueOf(secondsLeft));
        }
        else if (!isEnabled)
        {
            stage.cancelTimer(COUNTDOWN_TIMER);
            showCountdown("");
        }
    }

    private void showCountdown(final String seconds)
    {
        stage.broadcastState(COUNTDOWN_KEY, text, 0, text.putStringWithoutLengthUtf8(0, seconds));
    }

    private void broadcast(final String line)
    {
        stage.broadcast(text, 0, text.putStringWithoutLengthUtf8(0, line));
    }

    private void sendToTeam(final int team, final String line)
    {
        final int length = text.putStringWithoutLengthUtf8(0, line);
        for (int seat = 0; seat < stage.seatsMax(); seat++)
        {
            if (stage.player(seat) != null && stage.player(seat).team() == team)
            {
                stage.send(seat, text, 0, length);
            }
        }
    }
}
