package io.muster.benchmarks.match;

import io.muster.codecs.match.PlayerAttributes;
import io.muster.match.json.JsonDocument;
import io.muster.match.language.QueueDefinition;
import org.agrona.DirectBuffer;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Random;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * A rule set with random solo players: skill 1500 with a deviation of 300, and for 5v5 a role and a near and a far one
 * of three regions.
 */
final class TicketWorkload
{
    private static final List<String> ROLES = List.of("tank", "healer", "damage", "damage", "damage");
    private static final List<String> REGIONS = List.of("eu-west", "us-east", "ap-south");

    final String name;
    final double[] skills;
    final DirectBuffer[] attributes;

    /** @param pings null for the three regions. */
    TicketWorkload(final String name, final int players, final PingTables pings)
    {
        this.name = name;
        final Random random = new Random(1);
        skills = DoubleStream.generate(() -> random.nextGaussian(1_500, 300)).limit(players).toArray();
        attributes = IntStream.range(0, players).mapToObj((i) -> draw(i, random, pings).encode())
            .toArray(DirectBuffer[]::new);
    }

    private PlayerAttributes draw(final int index, final Random random, final PingTables pings)
    {
        final PlayerAttributes player = new PlayerAttributes().number("skill", skills[index]);
        if (name.equals("5v5"))
        {
            final int home = random.nextInt(REGIONS.size());
            // A stream repeats these players. The surplus of a random role would grow with each repetition.
            player.string("role", ROLES.get(index % ROLES.size()));
            if (pings == null)
            {
                player.latency(REGIONS.get(home), random.nextInt(10, 62))
                    .latency(REGIONS.get((home + 1) % REGIONS.size()), random.nextInt(80, 200));
            }
            else
            {
                pings.draw(random).forEach(player::latency);
            }
        }
        return player;
    }

    static QueueDefinition definition(final String name)
    {
        try (InputStream text = TicketWorkload.class.getResourceAsStream(name + ".json"))
        {
            return new QueueDefinition(new JsonDocument(name, text.readAllBytes()));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
