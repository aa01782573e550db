package io.muster.game.worker;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests how changes of an instance's description are sent to the master. */
class InstanceDescriptionTest
{
    private final WorkerFixture fixture = new WorkerFixture(WorkerFixture.LIMITS);

    @BeforeEach
    void seatAPlayer()
    {
        fixture.start(7, "parrot", 2);
        fixture.offer(7, 11, 0, "ann");
        fixture.advance(100);
        fixture.commands();
    }

    @Test
    void shouldSendAllChangesOfATickInOneCommand()
    {
        fixture.input(7, 11, 1, "mdust");
        fixture.input(7, 11, 2, "k23");
        fixture.input(7, 11, 3, "k234");
        fixture.advance(100);

        assertEquals(List.of("described 7 map=dust rating=4 #open"), fixture.commands());
    }

    @Test
    void shouldSendNothingWithoutAChange()
    {
        fixture.input(7, 11, 1, "mdust");
        fixture.advance(100);
        fixture.commands();

        fixture.input(7, 11, 2, "mdust");
        fixture.advance(3_000);

        assertEquals(List.of(), fixture.commands());
    }

    @Test
    void shouldSendTheLatestValuesAtMostOnceASecond()
    {
        fixture.input(7, 11, 1, "mone");
        fixture.advance(100);
        fixture.input(7, 11, 2, "mtwo");
        fixture.advance(100);
        fixture.input(7, 11, 3, "mthree");
        fixture.advance(100);
        fixture.input(7, 11, 4, "c");
        fixture.input(7, 11, 5, "k2");
        fixture.advance(900);

        final List<String> sent = fixture.commands();
        assertEquals(2, sent.size(), sent::toString);
        assertEquals("described 7 map=one", sent.get(0));
        assertEquals("described 7 rating=2 #open", sent.get(1));
    }

    @Test
    void shouldRetryWhileTheRingBufferIsFull()
    {
        fixture.input(7, 11, 1, "mdust");
        while (fixture.channel.commands().size() < fixture.channel.commands().capacity() / 2)
        {
            fixture.channel.commands().write(1, fixture.messages.buffer, 0, 64);
        }
        fixture.advance(500);
        assertTrue(fixture.scriptedGame().received.contains("input 0 mdust"), "the tick was not delayed");
        fixture.channel.commands().read((incarnation, buffer, index, length) -> assertEquals(64, length,
            "the filling"));

        fixture.advance(100);

        assertEquals(List.of("described 7 map=dust"), fixture.commands());
    }

    @Test
    void shouldEndAGameThatSetsAnUndeclaredAttribute()
    {
        fixture.input(7, 11, 1, "u");
        fixture.advance(100);

        assertEquals(List.of("ended 7"), fixture.commands());
        assertEquals(1, fixture.failures.size());
    }
}
