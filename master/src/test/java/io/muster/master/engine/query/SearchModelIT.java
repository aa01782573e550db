package io.muster.master.engine.query;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Further seeds of {@link SearchModelTest}. Each reads thousands of results page by page. */
@Tag("simulation")
class SearchModelIT
{
    @ParameterizedTest
    @ValueSource(longs = {2, 3})
    void shouldAgreeWithAFullScan(final long seed)
    {
        new SearchModelTest().compareWithAFullScan(seed);
    }
}
