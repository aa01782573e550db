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
import java.util.stream.IntStream;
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
    private static final String BOUNDS = "EXCLUDE_NONE INCLUDE_BOTH EXCLUDE_MIN EXCLUDE_START INCLUDE_MAX_ONLY" +
        " EXCLUDE_MAX EXCLUDE_END INCLUDE_MIN_ONLY EXCLUDE_BOTH INCLUDE_NONE";
    private static final Pattern RANGE = Pattern.compile("(-?[0-9]+(?:\\.[0-9]+)?)-(-?[0-9]+(?:\\.[0-9]+)?)");

    private final RuleSetWriter out;
    /** The teams that take players from each pool. */
    private final Map<String, String> teamsByPool = new LinkedHashMap<>();

    OpenMatchImport(final JsonValue source)
    {
        out = new RuleSetWriter(source);
    }

    static boolean reads(final JsonValue json)
    {
        return json.has("properties") || json.has("pools") || json.has("profile");
    }

    JsonNode translate(final JsonValue source)
    {
        if (source.has("profile"))
        {
            source.allowFields("profile config mmfs").note("only the profile is used; no match function is called");
            return translate(source.get("profile"));
        }
        source.allowFields("name properties pools rosters imagename " + FUNCTION);
        out.json.put("name", source.get("name").text(""));
        Stream.of((FUNCTION + " imagename").split(" ")).filter(source::has)
            .forEach((name) -> source.get(name).note("not used; no match function is called"));
        final JsonValue properties = RuleSetEnvelope.contentsOf(source.get("properties"))
            .allowFields("playerPool roster playerPools pools rosters");
        final JsonValue profile = properties.names().isEmpty() ? source : properties;
        noteUnused(source, source == profile ? "" : "pools rosters", "properties");
        if (profile.has("playerPool"))
        {
            noteUnused(profile, "playerPools pools rosters", "playerPool");
            return translateRanges(profile);
        }
        final String property = profile.has("pools") ? "pools" : "playerPools";
        noteUnused(profile, profile.has("pools") ? "roster playerPools" : "roster", property);
        final JsonValue all = profile.get(property);
        // Open Match 2 has a map of pools by name.
        final boolean isMap = all.node().isObject() && !all.node().path("name").isTextual();
        final List<JsonValue> pools = isMap ? all.names().stream().map(all::get).toList() : all.list();
        final List<String> names = isMap ? all.names() : pools.stream().map((it) -> it.get("name").text()).toList();
        profile.get("rosters").list().forEach(this::addRoster);
        if (teamsByPool.isEmpty())
        {
            profile.note("the profile has no rosters, so each pool gives two players; edit the teams");
            names.forEach((name) -> addTeam(name, name, 2));
        }
        IntStream.range(0, pools.size()).forEach((i) -> addPool(pools.get(i), names.get(i)));
        profile.require(teamsByPool.isEmpty(), "the rosters name unknown pools: " + teamsByPool.keySet());
        return out.json;
    }

    /** Versions of Open Match have different forms, and a profile that mixes them is read in one. */
    private static void noteUnused(final JsonValue json, final String names, final String used)
    {
        Stream.of(names.split(" ")).filter(json::has).forEach((name) -> json.get(name).note("not used beside " + used));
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
        final String name = roster.allowFields("name players").get("name").text();
        final Map<String, Integer> slots = new LinkedHashMap<>();
        roster.get("players").list()
            .forEach((slot) -> slots.merge(slot.allowFields("pool").get("pool").text(), 1, Integer::sum));
        if (slots.isEmpty())
        {
            roster.note("not used; it has no players");
        }
        slots.forEach((pool, size) -> addTeam(slots.size() == 1 ? name : name + "-" + pool, pool, size)
            .put("partOf", name));
    }

    private ObjectNode addTeam(final String name, final String pool, final int size)
    {
        teamsByPool.merge(pool, name, (one, other) -> one + "," + other);
        return out.team(name, size, size);
    }

    private void addPool(final JsonValue pool, final String name)
    {
        pool.allowFields("name filters doubleRangeFilters stringEqualsFilters tagPresentFilters");
        final String teams = teamsByPool.remove(name);
        if (teams == null)
        {
            pool.note("no roster takes players from this pool");
            return;
        }
        for (final JsonValue filter : pool.get("filters").list())
        {
            final String attribute = filter.allowFields("name attribute minv maxv").get("attribute").text();
            bound(filter, teams, attribute, ">=", int64(filter.get("minv")));
            if (int64(filter.get("maxv")) != 0)
            {
                bound(filter, teams, attribute, "<=", int64(filter.get("maxv")));
            }
        }
        pool.get("doubleRangeFilters").list().forEach((filter) -> addRange(filter, teams));
        for (final JsonValue filter : pool.get("stringEqualsFilters").list())
        {
            final String attribute = filter.allowFields("stringArg value").get("stringArg").text();
            out.attribute(filter, attribute, "string").put("default", "");
            out.comparison(nameOf(attribute), RuleSetWriter.valuesOf(teams, attribute), "=").put("referenceValue",
                filter.get("value").text());
        }
        for (final JsonValue filter : pool.get("tagPresentFilters").list())
        {
            out.attribute(filter, "tags", "string_list").putArray("default");
            out.rule(nameOf("tag"), "collection").put("operation", "reference_intersection_count").put("measurements",
                RuleSetWriter.valuesOf(teams, "tags"))
                .put("referenceValue", filter.allowFields("tag").get("tag").text())
                .put("minCount", 1).put("partyAggregation", "none");
        }
    }

    /** The JSON form of Protocol Buffers writes these as strings, so that deserves no note. */
    private static double int64(final JsonValue value)
    {
        return value.isNumeric() ? value.node().asDouble() : value.number(0);
    }

    private void addRange(final JsonValue filter, final String teams)
    {
        final boolean isVersion2 = filter.has("minimum") || filter.has("maximum") || filter.has("bounds");
        filter.allowFields(isVersion2 ? "doubleArg minimum maximum bounds" : "doubleArg min max exclude");
        final String attribute = filter.get("doubleArg").text();
        final String exclude = isVersion2 ? filter.get("bounds").wordOrFirst(BOUNDS) :
            filter.get("exclude").wordOrFirst("NONE MIN MAX BOTH");
        final boolean excludesBoth = exclude.matches("(EXCLUDE_)?BOTH|INCLUDE_NONE");
        final boolean excludesMin = excludesBoth || exclude.matches("(EXCLUDE_)?(MIN|START)|INCLUDE_MAX_ONLY");
        final boolean excludesMax = excludesBoth || exclude.matches("(EXCLUDE_)?(MAX|END)|INCLUDE_MIN_ONLY");
        final double min = limitOf(filter.get(isVersion2 ? "minimum" : "min"));
        bound(filter, teams, attribute, excludesMin || min == ABSENT ? ">" : ">=", min);
        bound(filter, teams, attribute, excludesMax ? "<" : "<=",
            limitOf(filter.get(isVersion2 ? "maximum" : "max")));
    }

    /** Open ends are written as Infinity or as the largest number. They must not accept {@link #ABSENT}. */
    private static double limitOf(final JsonValue limit)
    {
        final double value = limit.node().asText().matches("-?Infinity") ? limit.node().asDouble() : limit.number(0);
        return Math.max(ABSENT, Math.min(-ABSENT, value));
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
