package io.muster.game.engine;

import io.muster.node.Await;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ServerProcessTest
{
    @TempDir
    private Path folder;

    @Test
    void shouldPassOnlyHarmlessVariables() throws IOException
    {
        final ServerProcess server = start("env");

        await(server.output::hasEnded);
        server.kill();

        assertEquals(List.of(), server.output.lines(100).stream().filter((line) -> !line.matches(
            "(PATH|LANG|LC_ALL|TZ|LD_LIBRARY_PATH|JAVA_HOME|DOTNET_ROOT|PWD|SHLVL|_|MUSTER_SERVER|OWN)=.*|\\w+=" +
            folder)).toList());
        assertTrue(server.output.lines(100).containsAll(List.of("OWN=1", "HOME=" + folder)));
    }

    @Test
    void shouldSignalTheServerBehindAScriptAndKillWhatRemains() throws IOException
    {
        final ServerProcess server =
            start("setsid sh -c \"trap 'sleep 1; echo term' TERM; echo up; " +
            "while true; do sleep 1; done\" 2> /dev/null & wait");
        await(() -> server.output.lines(1).contains("up"));
        assertTrue(ServerProcess.residentBytes(Set.of(server.pid())).get(server.pid()) > 0);

        server.terminate();
        await(() -> !server.isAlive() && server.output.lines(1).contains("term"));
        server.kill();

        await(server.output::hasEnded);
    }

    @Test
    void shouldKeepTheLastLinesOfAFloodAsPlainText() throws IOException
    {
        final ServerProcess server = start("seq 100000; printf '\\033[31mred\\033[0m\\a\\r\\nend'");

        await(server.output::hasEnded);
        server.kill();

        assertEquals(List.of("100000", "red\\u0007", "end"), server.output.lines(3));
    }

    private ServerProcess start(final String script) throws IOException
    {
        return new ServerProcess("test", List.of("sh", "-c", script), folder, folder, Map.of("OWN", "1"), null);
    }

    private static void await(final BooleanSupplier condition)
    {
        assertTrue(Await.within(60_000, condition));
    }
}
