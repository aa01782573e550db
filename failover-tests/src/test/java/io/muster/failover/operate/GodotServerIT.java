package io.muster.failover.operate;

import io.muster.console.local.LocalAdminApi;
import io.muster.failover.MusterProcess;
import io.muster.failover.sdk.GodotProject;
import io.muster.node.Await;
import io.muster.operations.local.PortBlock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The template {@code godot-server} in the real Godot: two clients queue, play on a warm server, and are paid. */
@Tag("engines")
@Tag("server")
class GodotServerIT
{
    @TempDir
    private Path folder;

    @Test
    void shouldPlayRateAndPayUnderDevAndServe() throws IOException
    {
        GodotProject.assumeGodot();
        try (DevProject project = new DevProject(folder, "--template", "godot-server"))
        {
            project.save("engine-servers/my-game.json", "[\"godot\"", "[\"" + GodotProject.GODOT + "\"");
            project.save("godot/project.godot", "20234", String.valueOf(project.ports.port(34)));
            // The servers run in a project that Godot has never imported.
            final Path clients = Files.createDirectories(folder.resolve("clients"));
            project.succeed(List.of("cp", "-r", "my-game/godot", "clients"));
            assertEquals("", GodotProject.prepare(clients).run("check", "test").err());

            project.start("my-game");
            project.await("Ready on port", 2);
            play("dev", "my-game/.muster");
            project.stop();

            try (OperatedServer server = new OperatedServer(folder))
            {
                final String options = "my-game --first-port " + project.ports.port(0);
                assertNotEquals(0, server.start(options).awaitEnd());
                assertTrue(server.log().contains("game.enginePorts=27000-27099"), server::log);

                server.start(options + " --set game.enginePorts=" + project.ports.port(10) + "-" +
                    project.ports.port(13))
                    .awaitReady();
                play("serve", "data");
                look(server.operator);
            }
            assertTrue(IntStream.range(10, 30).allMatch((offset) -> PortBlock.isFree(project.ports.port(offset))));
        }
    }

    private void play(final String name, final String data)
    {
        final List<MusterProcess> bots = Stream.of(1, 2).map((number) -> MusterProcess.start(folder, List.of("env",
            "XDG_DATA_HOME=" + folder.resolve(name + number), GodotProject.GODOT, "--headless", "--path",
            "clients/godot", "--", "--bot"))).toList();
        bots.forEach((bot) -> bot.awaitEnd(DevProject.ENDS_S));

        final Operator operator = new Operator(folder);
        for (final MusterProcess bot : bots)
        {
            assertTrue(bot.out().contains("The match has ended (INSTANCE_ENDED)"), bot::text);
            final String account = bot.out().replaceFirst("(?s).*\n(guest-\\d+) has.*", "$1") + " --json --data " +
                data;
            Await.until(Operator.COMMAND_S, () -> operator.run("account show " + account),
                () -> operator.run("account show " + account).matches("(?s)(?=.*\"coins\").*\"ratings\".*"));
        }
        assertEquals(List.of("10", "2"), bots.stream().flatMap((bot) -> Pattern.compile("\"delta\" ?: ?\"?(\\d+)")
            .matcher(operator.run("account ledger " + bot.out().replaceFirst("(?s).*\n(guest-\\d+) has.*", "$1") +
            " --json --data " + data)).results()).map((found) -> found.group(1)).sorted().toList());
    }

    private static void look(final Operator operator) throws IOException
    {
        Await.until(Operator.COMMAND_S, () -> operator.run("engines"),
            () -> operator.run("engines").matches("(?s).* ready .* MiB.*"));
        assertEquals("No crash is listed.", operator.run("crashes").strip());
        try (Chromium browser = new Chromium(); ConsoleTab tab = browser.open(LocalAdminApi.url(operator.data())))
        {
            tab.signIn(Files.readString(LocalAdminApi.tokenFile(operator.data())).strip()).open("engines")
                .click("tr:has-text('ready') .row-link").expect(".tail", "Ready on port").check("engines");
        }
    }
}
