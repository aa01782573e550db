package io.muster.game.instance;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

class LoadTaskTest
{
    @Test
    void shouldNotHideAFatalErrorAndStartTheGame()
    {
        final LoadTask task = new LoadTask(7, () ->
        {
            throw new InternalError("fatal");
        });

        assertThrows(InternalError.class, task::run);
        assertFalse(task.isDone());
    }
}
