package io.muster.replay.prompt;

import io.muster.node.error.CodedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class EntryExpressionTest
{
    @ParameterizedTest
    @ValueSource(strings = {"type=UserRequest", "users>=1,000 kind!=tick", "name='Ann B' user=7", "position<65_536"})
    void shouldAcceptValidExpressions(final String text)
    {
        assertEquals(text, new EntryExpression(text).toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "", "type", "type=Nonsense", "kind=odd", "colour=red", "users=many", "type>tick", "user=3 oops", "=", "user="})
    void shouldRefuseInvalidExpressionsAndListTheFields(final String text)
    {
        final CodedException refusal = assertThrows(CodedException.class, () -> new EntryExpression(text));

        assertTrue(refusal.getMessage().startsWith("M0201 '"), refusal::getMessage);
        assertTrue(refusal.getMessage().contains("position term"), refusal::getMessage);
    }

    @Test
    void shouldNameTheInvalidCondition()
    {
        assertTrue(assertThrows(CodedException.class, () -> new EntryExpression("user=3 hue=4"))
            .getMessage().startsWith("M0201 'hue=4' "));
    }
}
