package io.muster.match;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The comparisons of {@link OracleTest} with more pools. */
@Tag("simulation")
class OracleIT
{
    @Test
    void shouldGiveTheOldestTicketThatCanMatchItsFullestMatch()
    {
        Oracle.compareMatches(1_500);
    }

    @ParameterizedTest
    @ValueSource(strings = {"newest", "oldest"})
    void shouldMakeTheFirstMatchInTheFirstSecondInWhichAgesAllowOne(final String selection)
    {
        Oracle.compareTimes(selection, 300);
    }
}
