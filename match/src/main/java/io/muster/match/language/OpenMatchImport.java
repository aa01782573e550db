package io.muster.match.language;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.match.json.JsonValue;
import io.muster.match.rule.MatchShape;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Translates one Open Match profile. The slots of a roster that share a pool become a team, and the filters of the pool
 * become rules for its players.
 */
final class OpenMatchImport
{
    /** The default of numbers, which no filter accepts. So a player needs only the attributes of its own pool. */
    private static final double ABSENT = -1e30;
    private static final String FUNCTION = "id hostname port host extensions";
    private static final Pattern RANGE = Pattern.compile("(-?[0-9]+(?:\\.[0-9]+)?)-(-?[0-9]+(?:\\.[0-9]+)?)");

    private final RuleSetWriter out = new RuleSetWriter();
    /** The teams that take players from each pool. */
    private final Map<String, String> teamsByPool = new LinkedHashMap<>();

    static boolean reads(final JsonValue json)
    {
        return json.has("properties") || json.has("pools");
    }

    JsonNode translate(final JsonValue source)
    {
        source.allow("name properties pools rosters imagename " + FUNCTION);
        out.json.put("name", source.get("name").text(""));
        Stream.of((FUNCTION + " imagename").split(" ")).filter(source::has)
            .forEach((name) -> source.get(name).note("not used; no match function is called"));
        final JsonValue profile = source.has("properties") ?
            source.get("properties").allow("playerPool roster playerPools pools rosters") : source;
        if (profile.has("playerPool"))
        {
            return translateRanges(profile);
        }
        final List<JsonValue> pools = profile.get(profile.has("pools") ? "pools" : "playerPools").list();
        profile.get("rosters").list().forEach(this::addRoster);
        if (teamsByPool.isEmpty())
        {
            profile.note("the profile has no rosters, so each pool gives two players; edit the teams");
            pools.forEach((pool) -> addTeam(pool.get("name").text(), pool.get("name").text(), 2));
        }
        pools.forEach(this::addPool);
        profile.require(teamsByPool.isEmpty(), "the rosters name unknown pools: " + teamsByPool.keySet());
        return out.json;
    }

    private JsonNode translateRanges(final JsonValue profile)
    {
        for (final String team : profile.get("roster").names())
        {
            addTeam(team, "", profile.get("roster").get(team).integer(1, MatchShape.PLAYERS_MAX));
        }
        for (final String attribute : profile.get("playerPool").names())
        {
            final JsonValue filter = profile.get("playerPool").get(attribute);
            final Matcher range = RANGE.matcher(filter.text());
            filter.require(range.matches(), "must be a range such as 0-150");
            bound(filter, "*", attribute, ">=", Double.parseDouble(range.group(1)));
            bound(filter, "*", attribute, "<=", Double.parseDouble(range.group(2)));
        }
        return out.json;
    }

    private void addRoster(final JsonValue roster)
    {
        final String name = roster.allow("name players").get("name").text();
        final Map<String, Integer> slots = new LinkedHashMap<>();
        roster.get("players").list()
            .forEach((slot) -> slots.merge(slot.allow("pool").get("pool").text(), 1, Integer::sum));
        slots.forEach((pool, size) -> addTeam(slots.size() == 1 ? name : name + "-" + pool, pool, size)
            .put("partOf", name));
    }

    private ObjectNode addTeam(final String name, final String pool, final int size)
    {
        teamsByPool.merge(pool, name, (one, other) -> one + "," + other);
        return out.team(name, size, size);
    }

    private void addPool(final JsonValue pool)
    {
        pool.allow("name filters doubleRangeFilters stringEqualsFilters tagPresentFilters");
        final String teams = teamsByPool.remove(pool.get("name").text());
        if (teams == null)
        {
            pool.note("no roster takes players from this pool");
            return;
        }
        for (final JsonValue filter : pool.get("filters").list())
        {
            final String attribute = filter.allow("name attribute minv maxv").get("attribute").text();
            bound(filter, teams, attribute, ">=", int64(filter.get("minv")));
            if (int64(filter.get("maxv")) != 0)
            {
                bound(filter, teams, attribute, "<=", int64(filter.get("maxv")));
            }
        }
        pool.get("doubleRangeFilters").list().forEach((filter) -> addRange(filter, teams));
        for (final JsonValue filter : pool.get("stringEqualsFilters").list())
        {
            final String attribute = filter.allow("stringArg value").get("stringArg").text();
            out.attribute(filter, attribute, "string").put("default", "");
            out.comparison(nameOf(attribute), RuleSetWriter.valuesOf(teams, attribute), "=").put("referenceValue",
                filter.get("value").text());
        }
        for (final JsonValue filter : pool.get("tagPresentFilters").list())
        {
            out.attribute(filter, "tags", "string_list").putArray("default");
            out.rule(nameOf("tag"), "collection").put("operation", "reference_intersection_count").put("measurements",
                RuleSetWriter.valuesOf(teams, "tags")).put("referenceValue", filter.allow("tag").get("tag").text())
                .put("minCount", 1);
        }
    }

    /** The JSON form of Protocol Buffers writes these as strings, so that deserves no note. */
    private static double int64(final JsonValue value)
    {
        return value.isNumeric() ? value.node().asDouble() : value.number(0);
    }

    private void addRange(final JsonValue filter, final String teams)
    {
        final String attribute = filter.allow("doubleArg min max exclude").get("doubleArg").text();
        final String exclude = filter.get("exclude").wordOrFirst("NONE MIN MAX BOTH");
        bound(filter, teams, attribute, exclude.matches("MIN|BOTH") ? ">" : ">=", filter.get("min").number(0));
        bound(filter, teams, attribute, exclude.matches("MAX|BOTH") ? "<" : "<=", filter.get("max").number(0));
    }

    private void bound(final JsonValue filter, final String teams, final String attribute, final String operation,
        final double value)
    {
        out.attribute(filter, attribute, "number").put("default", ABSENT);
        out.comparison(nameOf(attribute), RuleSetWriter.valuesOf(teams, attribute), operation).put("referenceValue",
            value);
    }

    private String nameOf(final String attribute)
    {
        return attribute + "-" + (out.json.path("rules").size() + 1);
    }
}
