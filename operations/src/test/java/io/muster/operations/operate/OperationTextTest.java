package io.muster.operations.operate;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

class OperationTextTest
{
    /** The masters refuse longer texts, such as the user names of some directories. */
    @Test
    void shouldCutATextBetweenTwoCharacters()
    {
        assertEquals("anna", OperationText.shorten("anna", 4));
        assertEquals("Zo", OperationText.shorten("Zoë", 3));
        assertEquals("a", OperationText.shorten("a\uD83D\uDE00", 4));
    }
}
