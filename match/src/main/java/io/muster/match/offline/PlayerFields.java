package io.muster.match.offline;

import io.muster.codecs.match.PlayerAttributes;
import io.muster.match.json.JsonValue;
import org.agrona.DirectBuffer;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the attributes of a player of a ticket file, as Muster, FlexMatch, PlayFab and Open Match write them. */
final class PlayerFields
{
    /** The properties of a player. */
    static final String NAMES = "id attributes latencies blocked rating count PlayerId PlayerAttributes LatencyInMs" +
        " Team PlayerSessionId accepted Entity TeamId searchFields";

    private final PlayerAttributes attributes = new PlayerAttributes();

    private PlayerFields()
    {
    }

    /** Returns the message {@code TicketAttributes} of a player. */
    static DirectBuffer encode(final JsonValue player)
    {
        return encode(player, new PlayerFields().read(player));
    }

    /** Encodes attributes, and reports a broken limit at a place. */
    static DirectBuffer encode(final JsonValue place, final PlayerAttributes attributes)
    {
        try
        {
            return attributes.encode();
        }
        catch (final IllegalArgumentException ex)
        {
            throw place.error(ex.getMessage());
        }
    }

    /** Returns the arguments of an Open Match ticket, which are absent for other tickets. */
    static JsonValue searchFieldsOf(final JsonValue ticket)
    {
        final JsonValue own = ticket.get("attributes");
        final boolean hasOnlyTime = own.has("creationTime") && own.node().size() == (own.has("tags") ? 2 : 1);
        return own.has("doubleArgs") || own.has("stringArgs") || hasOnlyTime ? own : ticket.get("searchFields");
    }

    private PlayerAttributes read(final JsonValue player)
    {
        final JsonValue own = player.get("attributes");
        final JsonValue searchFields = searchFieldsOf(player);
        player.require(!own.isPresent() || !player.has("searchFields"), "has attributes or searchFields, not both");
        if (searchFields.isPresent())
        {
            readOpenMatch(searchFields.allowFields("tags stringArgs doubleArgs creationTime"));
        }
        else if (own.has("DataObject") || own.has("EscapedDataObject"))
        {
            own.allowFields("DataObject EscapedDataObject");
            readPlayFab("", own.firstOf(List.of("DataObject", "EscapedDataObject")).unquoted());
        }
        else
        {
            own.names().forEach((name) -> put(name, own.get(name)));
        }
        final JsonValue typed = player.get("PlayerAttributes");
        typed.names().forEach((name) -> putTyped(name, typed.get(name)));
        putLatencies(player.get("latencies"));
        putLatencies(player.get("LatencyInMs"));
        player.get("blocked").list().forEach((it) -> attributes.block(it.id()));
        final JsonValue team = player.firstOf(List.of("Team", "TeamId"));
        if (!team.text("").isEmpty())
        {
            team.note("not used; the rules assign the teams");
        }
        return attributes;
    }

    private void readOpenMatch(final JsonValue fields)
    {
        final JsonValue strings = fields.get("stringArgs");
        strings.names().forEach((name) -> put(name, strings.get(name)));
        final JsonValue numbers = fields.get("doubleArgs");
        numbers.names().forEach((name) -> attributes.number(name, numbers.get(name).number()));
        attributes.strings("tags", textsOf(fields.get("tags")));
    }

    /** PlayFab's rules name a nested value by a path with dots. */
    private void readPlayFab(final String prefix, final JsonValue object)
    {
        for (final String name : object.names())
        {
            if (object.get(name).node().isObject())
            {
                readPlayFab(prefix + name + ".", object.get(name));
            }
            else
            {
                put(prefix + name, object.get(name));
            }
        }
    }

    /** Some clients of FlexMatch write all four types, with null, an empty list or 0 for those that are not meant. */
    private void putTyped(final String name, final JsonValue value)
    {
        if (!value.node().isObject() || value.has("valueAttribute"))
        {
            put(name, value);
            return;
        }
        final List<String> given = Stream.of("S", "N", "SL", "SDM").filter(value.allowFields("N S SL SDM")::has)
            .toList();
        final List<String> filled = given.stream().filter((type) -> !isBlank(value.get(type))).toList();
        value.require(!given.isEmpty() && filled.size() <= 1, "needs one of N, S, SL and SDM");
        final String type = (filled.isEmpty() ? given : filled).get(0);
        switch (type)
        {
            case "N" -> attributes.number(name, value.get(type).number());
            case "S" -> attributes.string(name, value.get(type).id());
            case "SL" -> attributes.strings(name, textsOf(value.get(type)));
            default -> putMap(name, value.get(type));
        }
    }

    private static boolean isBlank(final JsonValue value)
    {
        return value.node().isContainerNode() ? value.node().isEmpty() :
            value.node().isNumber() ? value.number() == 0 : value.node().asText().isEmpty();
    }

    private void put(final String name, final JsonValue given)
    {
        final JsonValue value = given.has("valueAttribute") ?
            given.allowFields("attributeType valueAttribute").get("valueAttribute") : given;
        if (value.node().path(0).isObject() && value.list().get(0).has("latency"))
        {
            putLatencies(value);
            return;
        }
        switch (value.node().getNodeType())
        {
            case STRING -> attributes.string(name, value.text());
            case ARRAY -> attributes.strings(name, textsOf(value));
            case OBJECT -> putMap(name, value);
            case NULL -> value.note("null counts as a missing attribute");
            case BOOLEAN ->
            {
                value.note("true is read as the number 1, and false as 0");
                attributes.number(name, value.flag() ? 1 : 0);
            }
            default -> attributes.number(name, value.number());
        }
    }

    private void putMap(final String name, final JsonValue map)
    {
        attributes.numbers(name,
            map.names().stream().collect(Collectors.toMap((key) -> key, (key) -> map.get(key).number())));
    }

    private void putLatencies(final JsonValue latencies)
    {
        if (latencies.node().isArray())
        {
            latencies.list().forEach((it) ->
                attributes.latency(it.allowFields("region latency").get("region").text(), it.get("latency").number()));
        }
        else
        {
            latencies.names().forEach((region) -> attributes.latency(region, latencies.get(region).number()));
        }
    }

    private static List<String> textsOf(final JsonValue list)
    {
        return list.list().stream().map(JsonValue::id).toList();
    }
}
