package io.muster.console.report;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.bots.account.CoinCounts;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class LedgerCheckTest
{
    private static final CoinCounts EARNED = CoinCounts.of(12, 0, 12);

    @Test
    void shouldPassALedgerThatHasTheEarnedCoins()
    {
        assertEquals(List.of(), LedgerCheck.of(audit(12, 0), EARNED).failures());
    }

    @Test
    void shouldFindAGrantThatArrivedAgainAfterThePlayersHadLeft()
    {
        assertEquals(List.of("the ledger has granted 13 coins, but the players have earned 12"),
            LedgerCheck.of(audit(13, 0), EARNED).failures());
    }

    @Test
    void shouldNotCompareTheLedgerWithCoinsThatNoPlayerHasChecked()
    {
        assertEquals(List.of(), LedgerCheck.of(audit(13, 0), new CoinCounts(12, 5, 0, 0)).failures());
    }

    @Test
    void shouldReportBalancesThatTheLedgerDoesNotExplain()
    {
        assertTrue(LedgerCheck.of(audit(12, 2), EARNED).failures().get(0).startsWith("2 balances differ"));
    }

    private static ObjectNode audit(final long minted, final long mismatches)
    {
        final ObjectNode audit = new ObjectMapper().createObjectNode().put("mismatches", mismatches);
        audit.putObject("assets").putObject("coins").put("minted", minted).put("held", minted);
        return audit;
    }
}
