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
    void shouldHoldUpCallsUnlessTheJarIsOld(@TempDir final Path folder) throws IOException
    {
        assertEquals("0", call(new CompiledProject(folder.resolve("old")).loadAsOld(SOURCE)));

        final String message = assertThrows(IllegalStateException.class,
            () -> call(new CompiledProject(folder.resolve("new")).load(SOURCE))).getMessage();
        assertTrue(message.startsWith("WRITE_MALFORMED in shop.welcome"), message);
    }

    private static String call(final ClassLoader project)
    {
        return new ServiceRehearsal(CompiledProject.classOf(project, "Shop")).call(7, "shop.coins", "{}");
    }
}
