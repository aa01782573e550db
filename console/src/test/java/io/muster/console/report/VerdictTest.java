package io.muster.console.report;

import io.muster.bots.PlayerSimulationResult;
import io.muster.bots.match.TicketCounts;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class VerdictTest
{
    private static PlayerSimulationResult resultOf(final String verdict)
    {
        return new PlayerSimulationResult(200, 143, 0, 1_234, 0, 0, 56_789, 0, 0, 912, 96, 1_100, 9_000,
            new TicketCounts(), verdict);
    }

    @Test
    void shouldBeOkOnlyWithoutFailuresOfThePlayersAndOfTheConsole()
    {
        assertTrue(new Verdict(resultOf("ok"), List.of()).isOk());
        assertFalse(new Verdict(resultOf("2 inputs were lost"), List.of()).isOk());
        assertEquals("2 inputs were lost; game-1 ended unexpectedly",
            new Verdict(resultOf("2 inputs were lost"), List.of("game-1 ended unexpectedly")).text());
    }

    @Test
    void shouldSummarizeWhatThePlayersObserved()
    {
        final String summary = new Verdict(resultOf("ok"), List.of()).summary(null, "");

        assertTrue(summary.contains("200 players finished 143 games"), summary);
        assertTrue(summary.contains("Longest wait for a reply of the master: 912 ms."), summary);
        assertTrue(summary.endsWith("Verdict: ok"), summary);
    }

    @Test
    void shouldWriteStableJsonKeys()
    {
        assertEquals("""
            {
              "players" : 200,
              "gamesFinished" : 143,
              "gamesDisputed" : 0,
              "gamesLost" : 0,
              "commandsAcknowledged" : 1234,
              "commandsAcknowledgedLost" : 0,
              "eventsDuplicated" : 0,
              "inputsSent" : 56789,
              "inputsLost" : 0,
              "inputsDuplicated" : 0,
              "controlGapMs" : 912,
              "playGapMs" : 96,
              "inputP50Us" : 1100,
              "inputP99Us" : 9000,
              "ticketsSubmitted" : 0,
              "ticketsMatched" : 0,
              "ticketsLost" : 0,
              "ticketsTwice" : 0,
              "coinsGranted" : 0,
              "coinsLost" : 0,
              "coinsDuplicated" : 0,
              "verdict" : "ok"
            }""", new Verdict(resultOf("ok"), List.of()).json().toPrettyString());
    }
}
