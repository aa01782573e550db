package io.muster.game.json;

import org.junit.jupiter.api.Test;

import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class JsonTextTest
{
    @Test
    void shouldReadTheSameTokensWhereverABlockOfAStreamEnds()
    {
        final String json = "\n[\"a\\u00e9\\\"#\", /* b\n*/ -1.5e3# c\n// d\n]";
        for (int spaces = 8_192 - json.length(); spaces <= 8_192; spaces++)
        {
            assertEquals(List.of("2:1 [", "2:2 a\u00e9\"#", "2:14 ,", "3:4 -1.5e3", "5:1 ]"),
                tokensOf(JsonText.of("a", new StringReader(" ".repeat(spaces) + json))));
        }
    }

    @Test
    void shouldGiveMessagesNoFurtherSpellings()
    {
        assertEquals(List.of("1:1 1#a\u00A0"), tokensOf(JsonText.ofMessage("a", "1#a\u00A0 // b")));
    }

    private static List<String> tokensOf(final JsonText text)
    {
        final List<String> tokens = new ArrayList<>();
        for (; !text.token().isEmpty(); text.next())
        {
            tokens.add(text.line() + ":" + text.column() + " " +
                (text.string() == null ? text.token() : text.string()));
        }
        return tokens;
    }
}
