package io.muster.match;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OracleTest
{
    @Test
    void shouldGiveTheOldestTicketThatCanMatchItsFullestMatch()
    {
        Oracle.compareMatches(300);
    }

    @ParameterizedTest
    @ValueSource(strings = {"newest", "oldest"})
    void shouldMakeTheFirstMatchInTheFirstSecondInWhichAgesAllowOne(final String selection)
    {
        Oracle.compareTimes(selection, 60);
    }
}
