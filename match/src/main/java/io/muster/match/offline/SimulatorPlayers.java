package io.muster.match.offline;

import io.muster.codecs.match.PlayerAttributes;
import io.muster.match.json.JsonValue;
import io.muster.match.rating.Rating;

import java.util.List;
import java.util.Random;

/** Draws players from the configuration of the FlexMatch simulator. */
final class SimulatorPlayers
{
    private SimulatorPlayers()
    {
    }

    static boolean reads(final JsonValue json)
    {
        return json.has("sample") && json.has("benchmark");
    }

    static void draw(final JsonValue config, final TicketList tickets)
    {
        final Random random = new Random(1);
        config.note("solo players are drawn from playerData and accept all gameModes; nothing else is used");
        for (int i = 1; i <= config.get("benchmark").get("totalPlayers").integer(1, TicketList.PLAYERS_MAX); i++)
        {
            tickets.add(new RecordedTicket("p" + i, 0, RecordedTicket.NEVER, List.of(tickets.player(config, "p" + i,
                PlayerFields.encode(config, attributesOf(config, random)), Rating.NEW_PLAYER.mean()))));
        }
    }

    private static PlayerAttributes attributesOf(final JsonValue config, final Random random)
    {
        final JsonValue numbers = config.get("sample").get("playerData");
        final PlayerAttributes attributes = new PlayerAttributes();
        for (final String name : numbers.names())
        {
            final JsonValue normal = numbers.get(name);
            final double value = Math.max(0, Math.rint(
                normal.get("median").number(0) + random.nextGaussian() * normal.get("std_dev").number(0)));
            if (name.equals("latency"))
            {
                attributes.latency(config.get("aws").get("region").text(), value);
            }
            else if (normal.has("median"))
            {
                attributes.number(name, value);
            }
            else
            {
                attributes.strings(name,
                    config.get("sample").get("gameModes").list().stream().map(JsonValue::text).toList());
            }
        }
        return attributes;
    }
}
