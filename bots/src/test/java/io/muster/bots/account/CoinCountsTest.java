package io.muster.bots.account;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

class CoinCountsTest
{
    @Test
    void shouldFindLostAndDuplicatedCoinsAlthoughTheirSumsCancel()
    {
        assertEquals(new CoinCounts(20, 20, 3, 3), CoinCounts.of(10, 0, 7).plus(CoinCounts.of(10, 0, 13)));
    }

    @Test
    void shouldAcceptCoinsInDoubtWhetherTheyAreHeldOrNot()
    {
        assertEquals(new CoinCounts(10, 10, 0, 0), CoinCounts.of(10, 2, 10));
        assertEquals(new CoinCounts(12, 12, 0, 0), CoinCounts.of(10, 2, 12));
        assertEquals(new CoinCounts(12, 13, 0, 1), CoinCounts.of(10, 2, 13));
    }
}
