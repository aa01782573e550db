package io.muster.game.runner;

import io.muster.game.ServiceRehearsal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class MalformedWelcomeTest
{
    private static final String SOURCE = """
        @Service class Shop {
            @On(Hook.ACCOUNT_CREATED) void welcome(Call call) { call.grant("coins", -20); }
            @Callable long coins(Call call) { return call.balance("coins"); } }
        """;

    @Test
    void shouldHoldUpCallsOnlyWithTheEdition(@TempDir final Path folder) throws IOException
    {
        assertEquals("0", call(folder.resolve("plain"), SOURCE));

        final String message = assertThrows(IllegalStateException.class,
            () -> call(folder.resolve("edition"), SOURCE + CompiledProject.EDITION)).getMessage();
        assertTrue(message.startsWith("WRITE_MALFORMED in shop.welcome"), message);
    }

    private static String call(final Path folder, final String source) throws IOException
    {
        return new ServiceRehearsal(CompiledProject.classOf(new CompiledProject(folder).load(source), "Shop"))
            .call(7, "shop.coins", "{}");
    }
}
