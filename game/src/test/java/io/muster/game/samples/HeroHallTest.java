package io.muster.game.samples;

import io.muster.game.Account;
import io.muster.game.Change;
import io.muster.game.Document;
import io.muster.game.Player;
import io.muster.game.Rehearsal;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.List;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class HeroHallTest
{
    private static final long ANN = 7;

    private Rehearsal hall = new Rehearsal(new HeroHall.Type(), 1);

    @Test
    void shouldKeepTheLevelOfEachHeroAndShareTheCoins()
    {
        join("Merlin");
        assertEquals("Merlin has level 2, coins 1", send("train"));
        hall.leave(0);
        join("Robin");
        assertEquals("Robin has level 1", lastText());
        assertEquals("Robin has level 2, coins 2", send("train"));
        assertEquals("Robin has level 3, coins 3", send("train"));
        hall.leave(0);

        hall = new Rehearsal(new HeroHall.Type(), 2, hall.store());
        join("Merlin");

        assertEquals("Merlin has level 2", lastText());
    }

    @Test
    void shouldSellASwordOnlyForEnoughCoins()
    {
        hall.store().preset(ANN, Change.grant(Coins.ASSET, 12, "gift"));
        join("Merlin");

        assertEquals("Merlin has level 1, coins 2, sword 1", send("buy"));
        assertEquals("refused: BALANCE_TOO_LOW", send("buy"));
    }

    @Test
    void shouldDeclineVisitorsBadNamesAndASixthHeroUntilOneRetires()
    {
        List.of("A", "B", "C", "D", "E")
            .forEach((it) -> hall.store().preset(ANN, Change.store(HeroHall.HEROES, it, "4")));
        assertFalse(hall.join(0, "bob") || join("") || join("a b") || join("F"));

        assertTrue(join("C"));
        send("retire");

        assertTrue(join("F"));
        assertEquals(List.of("A", "B", "D", "E", "F"),
            hall.store().account(ANN).documents(HeroHall.HEROES).stream().map(Document::name).toList());
    }

    @Test
    void shouldAllowOneWriteAtATimeAlsoAcrossARestore()
    {
        join("Merlin");
        hall.input(0, bytes("train"));
        hall.input(0, bytes("train"));
        hall.tick();
        assertEquals("wait until the last action is stored", lastText());

        hall = hall.restored();
        hall.tick();

        assertEquals("Merlin has level 2, coins 1", lastText());
    }

    private boolean join(final String hero)
    {
        final boolean isSeated = hall.join(0, new Player(1, "ann", 0, 0, bytes(hero), new Account(ANN)));
        hall.tick();
        return isSeated;
    }

    private String send(final String text)
    {
        hall.input(0, bytes(text));
        hall.ticks(2);
        return lastText();
    }

    private String lastText()
    {
        final DirectBuffer output = hall.lastOutputTo(0);
        return output.getStringWithoutLengthUtf8(0, output.capacity());
    }

    private static DirectBuffer bytes(final String text)
    {
        return new UnsafeBuffer(text.getBytes(UTF_8));
    }
}
