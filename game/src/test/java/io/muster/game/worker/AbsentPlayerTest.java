package io.muster.game.worker;

import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class AbsentPlayerTest
{
    private final WorkerFixture fixture = new WorkerFixture(WorkerFixture.LIMITS);

    @Test
    void shouldTellTheGameOfAPlayerThatLostItsConnectionBeforeItWasAttached()
    {
        fixture.start(7, "parrot", 2);
        fixture.offer(7, 11, 0, "ann");
        fixture.offer(7, 12, 1, "bob");
        fixture.work();
        fixture.attach(1, 7, 11, 1, 0);

        fixture.advance(2_000);
        assertEquals(List.of(), fixture.scriptedGame().connections);
        fixture.advance(8_000);
        assertEquals(List.of("disconnect 1"), fixture.scriptedGame().connections);

        fixture.attach(1, 7, 12, 1, 0);
        fixture.advance(100);
        assertEquals(List.of("disconnect 1", "reconnect 1"), fixture.scriptedGame().connections);
    }
}
