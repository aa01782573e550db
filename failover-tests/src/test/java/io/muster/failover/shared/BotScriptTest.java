package io.muster.failover.shared;

import io.muster.failover.operate.Operator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertTrue;

@OnSharedCluster
@Tag("operators")
class BotScriptTest
{
    private static final String SCRIPT = """
        import io.muster.game.bot.*;
        import java.util.Map;

        final class Walker implements BotScript
        {
            record Avatar(int moves, int x) { }
            record Round(Map<Integer, Avatar> avatars) { }

            public void run(final Bot bot)
            {
                bot.joinParty(2);
                final BotSeat seat = bot.enter("plaza");
                bot.await("the party", bot::isWithParty);
                seat.say("Hello");
                bot.measure("step", () ->
                {
                    seat.input("move", -1, 0);
                    bot.await("a step", () -> seat.state(Round.class).avatars().get(seat.number()).x() == -1);
                });
                try
                {
                    bot.call("shop.steal", Map.of("coins", 5));
                }
                catch (final BotRefusal expected)
                {
                    seat.finish("coins " + bot.balance("coins"));
                }
            }
        }
        """;

    @Test
    void shouldPlayAScriptInPartiesAndReportItsMeasures(final SharedCluster cluster, @TempDir final Path folder)
        throws IOException
    {
        final Operator operator = cluster.operator;
        final Path script = Files.writeString(folder.resolve("Walker.java"), SCRIPT);
        operator.run("area put plaza --game typed-arena --capacity 16 --idle 0");

        final String report = operator.run("bots --players 4 --seconds 600 --script " + script);

        assertTrue(report.matches("(?s).*4 players finished 1 games.*Time of \"step\": [^\n]*, 4 times.*"), report);
        operator.run("area delete plaza");
    }
}
