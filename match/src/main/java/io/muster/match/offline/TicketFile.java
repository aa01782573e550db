package io.muster.match.offline;

import io.muster.codecs.match.PlayerAttributes;
import io.muster.match.json.JsonDocument;
import io.muster.match.json.JsonValue;
import io.muster.match.offline.RecordedTicket.RecordedPlayer;
import io.muster.match.rating.Rating;
import io.muster.match.rule.MatchShape;
import io.muster.node.error.CodedException;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads a file of tickets. Besides its own form it reads FlexMatch requests and Open Match tickets, and draws players
 * from the configuration of the FlexMatch simulator.
 */
public final class TicketFile
{
    private static final int PLAYERS_MAX = 1_000_000;
    private static final String PLAYER = "id attributes latencies blocked rating ";
    private static final String OPEN_MATCH_UNUSED = "extensions persistentField assignment createTime expirationTime";

    private final List<RecordedTicket> tickets = new ArrayList<>();
    private final Set<String> playerIds = new HashSet<>();

    private TicketFile()
    {
    }

    /** @throws CodedException with the place of the first error. */
    public static List<RecordedTicket> read(final JsonDocument document)
    {
        final TicketFile file = new TicketFile();
        final JsonValue root = document.root();
        if (root.has("sample") && root.has("benchmark"))
        {
            file.draw(root);
        }
        else
        {
            (root.has("tickets") ? root.allow("tickets").get("tickets") : root).list().forEach(file::add);
        }
        return file.tickets;
    }

    private void add(final JsonValue json)
    {
        final String number = "t" + (tickets.size() + 1);
        if (json.has("ticket") || json.field("searchFields").isPresent() || Stream.of("doubleArgs", "stringArgs")
            .anyMatch((name) -> json.get("attributes").field(name).isPresent()))
        {
            addOpenMatch(json.has("ticket") ? json.allow("ticket").get("ticket") : json, number);
            return;
        }
        json.allow("at cancelAt count " + (json.has("Players") ? "TicketId ConfigurationName Players" :
            json.has("players") ? "id players" : PLAYER));
        for (int i = 1; i <= json.get("count").integer(1, 1, PLAYERS_MAX); i++)
        {
            final String name = json.get(json.has("TicketId") ? "TicketId" : "id").text(number) +
                (json.has("count") ? i : "");
            tickets.add(new RecordedTicket(name, json.has("at") ? json.get("at").secondsAsMs() : 0, json.has(
                "cancelAt") ? json.get("cancelAt").secondsAsMs() : RecordedTicket.NEVER, playersOf(json, name)));
        }
    }

    private List<RecordedPlayer> playersOf(final JsonValue ticket, final String name)
    {
        if (!ticket.has("players") && !ticket.has("Players"))
        {
            return List.of(player(ticket, name, attributesOf(ticket)));
        }
        final List<RecordedPlayer> players = new ArrayList<>();
        for (final JsonValue json : ticket.get(ticket.has("players") ? "players" : "Players").list())
        {
            json.allow(PLAYER + "count PlayerId PlayerAttributes LatencyInMs");
            for (int i = 0; i < json.get("count").integer(1, 1, MatchShape.PLAYERS_MAX); i++)
            {
                players.add(player(json, json.get(json.has("PlayerId") ? "PlayerId" : "id")
                    .text(name + "." + (players.size() + 1)), attributesOf(json)));
            }
        }
        ticket.require(!players.isEmpty(), "a ticket needs a player");
        return players;
    }

    private RecordedPlayer player(final JsonValue json, final String playerId, final PlayerAttributes attributes)
    {
        json.require(playerIds.add(playerId), "the player " + playerId + " occurs twice");
        json.require(playerIds.size() <= PLAYERS_MAX, "a file has at most a million players");
        try
        {
            return new RecordedPlayer(playerIds.size(), playerId, attributes.encode(),
                json.get("rating").number(Rating.NEW_PLAYER.mean()), 0);
        }
        catch (final IllegalArgumentException ex)
        {
            throw json.error(ex.getMessage());
        }
    }

    private static PlayerAttributes attributesOf(final JsonValue json)
    {
        final PlayerAttributes attributes = new PlayerAttributes();
        putAll(attributes, json.get("attributes"));
        for (final String name : json.get("PlayerAttributes").names())
        {
            final JsonValue typed = json.get("PlayerAttributes").get(name).allow("N S SL SDM");
            typed.names().forEach((type) -> put(attributes, name, typed.get(type)));
        }
        final JsonValue latencies = json.get(json.has("LatencyInMs") ? "LatencyInMs" : "latencies");
        latencies.names().forEach((region) -> attributes.latency(region, latencies.get(region).number()));
        json.get("blocked").list().forEach((it) -> attributes.block(it.text()));
        return attributes;
    }

    private void addOpenMatch(final JsonValue ticket, final String number)
    {
        ticket.allowFields("id searchFields attributes " + OPEN_MATCH_UNUSED);
        ticket.require(!ticket.has("attributes") || !ticket.field("searchFields").isPresent(),
            "has attributes or searchFields, not both");
        final JsonValue fields = ticket.field(ticket.has("attributes") ? "attributes" : "searchFields")
            .allowFields("tags stringArgs doubleArgs creationTime");
        Stream.concat(Stream.of(OPEN_MATCH_UNUSED.split(" ")).map(ticket::field),
            Stream.of(fields.field("creationTime"))).filter(JsonValue::isPresent)
            .forEach((it) -> it.note("not used; the ticket is created at second 0 with its arguments and tags"));
        final PlayerAttributes attributes = new PlayerAttributes();
        putAll(attributes, fields.field("stringArgs"));
        final JsonValue numbers = fields.field("doubleArgs");
        numbers.names().forEach((name) -> attributes.number(name, numbers.get(name).number()));
        attributes.strings("tags", fields.get("tags").list().stream().map(JsonValue::text).toList());
        final String name = ticket.get("id").text("").isEmpty() ? number : ticket.get("id").text();
        tickets.add(new RecordedTicket(name, 0, RecordedTicket.NEVER, List.of(player(ticket, name, attributes))));
    }

    private static void putAll(final PlayerAttributes attributes, final JsonValue values)
    {
        values.names().forEach((name) -> put(attributes, name, values.get(name)));
    }

    private static void put(final PlayerAttributes attributes, final String name, final JsonValue value)
    {
        switch (value.node().getNodeType())
        {
            case STRING -> attributes.string(name, value.text());
            case ARRAY -> attributes.strings(name, value.list().stream().map(JsonValue::text).toList());
            case OBJECT -> attributes.numbers(name,
                value.names().stream().collect(Collectors.toMap((key) -> key, (key) -> value.get(key).number())));
            default -> attributes.number(name, value.number());
        }
    }

    private void draw(final JsonValue config)
    {
        final Random random = new Random(1);
        final JsonValue numbers = config.get("sample").get("playerData");
        config.note("solo players are drawn from playerData and accept all gameModes; nothing else is used");
        for (int i = 1; i <= config.get("benchmark").get("totalPlayers").integer(1, PLAYERS_MAX); i++)
        {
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
                    put(attributes, name, config.get("sample").get("gameModes"));
                }
            }
            tickets.add(
                new RecordedTicket("p" + i, 0, RecordedTicket.NEVER, List.of(player(config, "p" + i, attributes))));
        }
    }
}
