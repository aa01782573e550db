package io.muster.console.world;

import io.muster.node.error.CodedException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class JsonArgumentTest
{
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {"gems": 500,}                           | {"gems":500}
        {"$schema": "a", "gems": 5e2} # an order | {"gems":500}
        {"a/b": [{"0": 45.0}, 2.0, 0.5, 1.000]}  | {"a/b":[{"0":45},2,0.5,1.000]}
        {"id": 9007199254740993.0}               | {"id":9007199254740993}
        """)
    void shouldReadTheSpellingsOfFiles(final String text, final String expected)
    {
        assertEquals(expected, JsonArgument.argumentsOf(text).toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {"gems": 500, "gems": 5} | gems is given twice
        {"gems": [1,000]}        | 000 is no number of JSON
        {gems: 5}                | not JSON: a name in quotes
        [5]                      | expected an object
        null                     | expected an object
        """)
    void shouldRefuseWithTheCause(final String text, final String cause)
    {
        final String message = assertThrows(CodedException.class, () -> JsonArgument.argumentsOf(text)).getMessage();
        assertTrue(message.contains("ARGUMENTS:1: " + cause), message);
    }
}
