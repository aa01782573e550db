package io.muster.game.samples;

import io.muster.game.Account;
import io.muster.game.Change;
import io.muster.game.Document;
import io.muster.game.DocumentCollection;
import io.muster.game.Game;
import io.muster.game.GameType;
import io.muster.game.Player;
import io.muster.game.Stage;
import io.muster.game.WriteOutcome;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A hall in which an account plays one of its several characters. Each hero is a document with its level as text. A
 * client lists the collection through the SDK, lets the player choose, and sends the hero's name as join data. A new
 * name creates a hero. Coins and swords are balances of the account, so its heroes share them.
 * <ul>
 * <li>{@code train} raises the level and earns a coin, in one write.</li>
 * <li>{@code buy} exchanges {@link #SWORD_COINS} coins for a sword, in one write.</li>
 * <li>{@code retire} deletes the hero and frees the seat.</li>
 * </ul>
 * Inputs and events are UTF-8 text. A player has at most one write without an outcome, and its inputs are refused
 * meanwhile. So no player can flood the store, and the game shows only what is stored.
 */
public final class HeroHall implements Game
{
    /** The collection of heroes. Every player may read them. */
    public static final String HEROES = "hall.heroes";

    /** The collection in which clients keep what no game must trust, such as key bindings. Only its owner reads it. */
    public static final String NOTES = "hall.notes";

    /** Maximum number of heroes of an account. A join with one more name is declined. */
    public static final int HEROES_MAX = 5;

    /** The price of a sword. */
    public static final int SWORD_COINS = 10;

    /** Describes the hall to its host. */
    public static final class Type implements GameType
    {
        @Override
        public String name()
        {
            return "hero-hall";
        }

        @Override
        public int seatsMax()
        {
            return 16;
        }

        @Override
        public List<DocumentCollection> collections()
        {
            return List.of(
                DocumentCollection.of(HEROES, 64).published(), DocumentCollection.of(NOTES, 32 * 1024).writable());
        }

        @Override
        public boolean requiresAccount()
        {
            return true;
        }

        @Override
        public boolean wantsStandby()
        {
            return true;
        }

        @Override
        public Game newGame()
        {
            return new HeroHall();
        }
    }

    private static final Pattern HERO_NAME = Pattern.compile("[A-Za-z]{1,16}");
    private static final int SNAPSHOT_SEAT_BYTES = 3 * Long.BYTES;

    private Stage stage;
    private long[] levels;
    /** By seat: the number of the write without an outcome, or 0; and the level that the write stores. */
    private long[] writes;
    private long[] nextLevels;

    @Override
    public void init(final Stage stage)
    {
        this.stage = stage;
        levels = new long[stage.seatsMax()];
        writes = new long[stage.seatsMax()];
        nextLevels = new long[stage.seatsMax()];
    }

    @Override
    public boolean joinAttempt(final int seat, final Player player)
    {
        final Account account = player.account();
        return HERO_NAME.matcher(heroOf(player)).matches() &&
            (account.document(HEROES, heroOf(player)) != null || account.documents(HEROES).size() < HEROES_MAX);
    }

    @Override
    public void join(final int seat, final Player player)
    {
        final Document hero = player.account().document(HEROES, heroOf(player));
        levels[seat] = hero == null ? 0 : Long.parseLong(hero.text());
        writes[seat] = 0;
        if (hero == null)
        {
            write(seat, 1, Change.store(HEROES, heroOf(player), "1").ifVersion(Change.ABSENT));
        }
        else
        {
            send(seat, heroOf(player) + " has level " + levels[seat]);
        }
    }

    @Override
    public void input(final int seat, final DirectBuffer payload, final int offset, final int length)
    {
        if (writes[seat] != 0)
        {
            send(seat, "wait until the last action is stored");
            return;
        }
        final String hero = heroOf(stage.player(seat));
        final long level = levels[seat];
        switch (payload.getStringWithoutLengthUtf8(offset, length))
        {
            case "train" -> write(seat, level + 1,
                Change.store(HEROES, hero, Long.toString(level + 1)), Change.grant(Coins.ASSET, 1, "training"));
            case "buy" -> write(seat, level,
                Change.spend(Coins.ASSET, SWORD_COINS, "sword"), Change.grant("sword", 1, "bought"));
            case "retire" -> write(seat, 0, Change.delete(HEROES, hero));
            default -> send(seat, "send train, buy or retire");
        }
    }

    @Override
    public void written(final int seat, final WriteOutcome outcome)
    {
        if (seat == NO_SEAT || outcome.number() != writes[seat])
        {
            return;
        }
        writes[seat] = 0;
        if (!outcome.isStored())
        {
            send(seat, "refused: " + outcome.cause());
        }
        else if (nextLevels[seat] == 0)
        {
            stage.releaseSeat(seat);
        }
        else
        {
            levels[seat] = nextLevels[seat];
            send(seat, heroOf(stage.player(seat)) + " has level " + levels[seat] +
                outcome.balances().entrySet().stream()
                .map((it) -> ", " + it.getKey() + " " + it.getValue()).collect(Collectors.joining()));
        }
    }

    @Override
    public int snapshot(final MutableDirectBuffer buffer, final int offset)
    {
        for (int seat = 0; seat < levels.length; seat++)
        {
            final int at = offset + seat * SNAPSHOT_SEAT_BYTES;
            buffer.putLong(at, levels[seat]);
            buffer.putLong(at + 8, writes[seat]);
            buffer.putLong(at + 16, nextLevels[seat]);
        }
        return levels.length * SNAPSHOT_SEAT_BYTES;
    }

    @Override
    public void restore(final DirectBuffer buffer, final int offset, final int length)
    {
        for (int seat = 0; seat < levels.length; seat++)
        {
            final int at = offset + seat * SNAPSHOT_SEAT_BYTES;
            levels[seat] = buffer.getLong(at);
            writes[seat] = buffer.getLong(at + 8);
            nextLevels[seat] = buffer.getLong(at + 16);
        }
    }

    /** @param nextLevel of the hero once the write is stored; 0 if the write deletes the hero. */
    private void write(final int seat, final long nextLevel, final Change... changes)
    {
        nextLevels[seat] = nextLevel;
        writes[seat] = stage.write(stage.player(seat), changes);
    }

    private void send(final int seat, final String text)
    {
        final byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        stage.send(seat, new UnsafeBuffer(bytes), 0, bytes.length);
    }

    private static String heroOf(final Player player)
    {
        return player.joinData().getStringWithoutLengthUtf8(0, player.joinData().capacity());
    }
}
