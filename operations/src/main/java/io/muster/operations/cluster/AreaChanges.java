package io.muster.operations.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.AttributeKind;
import io.muster.codecs.DefineAreaEncoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.Keyword;
import io.muster.codecs.LayerPolicy;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.frame.RefusalSentences;
import io.muster.node.error.ErrorCode;
import io.muster.operations.find.Records;
import io.muster.operations.find.Replicas;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.ProcessKind;
import org.agrona.ExpandableArrayBuffer;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Encodes the definitions of areas, and has a master put them into the log. */
final class AreaChanges
{
    private static final int LAYERS = 100;
    private static final int LAYERS_MAX = 4_096;
    private static final int CAPACITY_MAX = 200;
    private static final int IDLE_MS = 60_000;
    private static final long NO_RECORD = -1;

    /** A put is refused if another command has changed the area during each of so many attempts. */
    private static final int ATTEMPTS_MAX = 16;

    /** One in so many seats of a layer is kept for parties, unless the operator names a number. */
    private static final int SEATS_PER_RESERVE = 10;

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final DefineAreaEncoder message = new DefineAreaEncoder();
    private final LocalCluster cluster;

    AreaChanges(final LocalCluster cluster)
    {
        this.cluster = cluster;
        message.wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
    }

    /** @param given the arguments of putArea in the admin API. What they do not name stays as it is. */
    JsonNode put(final ObjectNode given)
    {
        final String name = given.path("area").asText();
        for (int attempt = 1; true; attempt++)
        {
            final ObjectNode present = present(name);
            message.replacedId(present.path("id").asLong(NO_RECORD));
            final ObjectNode area = changed(present.without("id"), given);
            encode(area);
            final RefusalCode code = send(name);
            if (code != RefusalCode.VERSION_CONFLICT || attempt == ATTEMPTS_MAX)
            {
                return resultOf(code, name, "defined").set("definition", area.without("area"));
            }
        }
    }

    /** Returns the DefineArea of a whole definition. @throws CodedException OPTION_INVALID. */
    static byte[] messageOf(final String name, final ObjectNode area)
    {
        final AreaChanges encoder = new AreaChanges(null);
        encoder.encode(area);
        return encoder.bytesOf(name);
    }

    private void encode(final ObjectNode area)
    {
        require(area.has("game") && area.has("capacity"), "a new area needs a game and a capacity");
        final int capacity = number(area, "capacity", 0, 1, CAPACITY_MAX);
        final String policy = area.path("policy").asText("fill");
        final JsonNode parameters = area.path("parameters");
        require(policy.matches("fill|spread"), "the policy is fill or spread, not " + policy);
        require(parameters.size() <= DefineAreaEncoder.AttributesEncoder.countMaxValue(),
            "an area has at most " + DefineAreaEncoder.AttributesEncoder.countMaxValue() + " parameters");
        message.limit(MessageHeaderEncoder.ENCODED_LENGTH + DefineAreaEncoder.BLOCK_LENGTH);
        message.putGameType(gameOf(area.path("game").asText()), 0).capacity((short)capacity)
            .reserve((short)number(area, "reserve", capacity / SEATS_PER_RESERVE, 0, capacity - 1))
            .layersMax(number(area, "layersMax", LAYERS, 1, LAYERS_MAX))
            .idleMs(number(area, "idleMs", IDLE_MS, 0, Integer.MAX_VALUE))
            .policy(LayerPolicy.valueOf(policy.toUpperCase(Locale.ROOT)));
        final DefineAreaEncoder.AttributesEncoder group = message.attributesCount(parameters.size());
        for (final Map.Entry<String, JsonNode> it : parameters.properties())
        {
            final boolean isNumber = it.getValue().isNumber();
            require(!isNumber || it.getValue().canConvertToExactIntegral() && it.getValue().canConvertToLong(),
                "the parameter " + it.getKey() + " is no whole number of 64 bits; a word needs quotes");
            group.next().name(wordOf("the name of a parameter", it.getKey()))
                .kind(isNumber ? AttributeKind.INTEGER : AttributeKind.KEYWORD)
                .value(isNumber ? it.getValue().asLong() : wordOf("a value", it.getValue().asText()));
        }
    }

    /** Returns the definition in force, which is empty for a new area. A follower may lack the latest change. */
    private ObjectNode present(final String name)
    {
        final Records records = new Records(
            new Replicas(cluster, cluster.leader().map(List::of).orElse(cluster.nodes(ProcessKind.MASTER))));

        return records.all("areas", "").stream().filter((row) -> row.path("name").asText().equals(name)).findFirst()
            .orElseGet(Cluster::arguments)
            .retain("id", "game", "capacity", "reserve", "policy", "layersMax", "idleMs", "parameters");
    }

    /** A default reserve follows the capacity. A parameter that is null is removed. */
    private static ObjectNode changed(final ObjectNode present, final ObjectNode given)
    {
        if (present.path("reserve").asInt() == present.path("capacity").asInt() / SEATS_PER_RESERVE)
        {
            present.remove("reserve");
        }
        final ObjectNode parameters = present.withObjectProperty("parameters");
        given.path("parameters").forEachEntry(parameters::set);

        return present.<ObjectNode>setAll(given).set("parameters", parameters.removeNulls());
    }

    JsonNode delete(final String name)
    {
        message.attributesCount(0);
        return resultOf(send(name), name, "deleted");
    }

    private byte[] bytesOf(final String name)
    {
        return Arrays.copyOf(buffer.byteArray(), message.area(wordOf("an area", name)).limit());
    }

    private RefusalCode send(final String name)
    {
        final byte[] body = bytesOf(name);
        return cluster.nodes(ProcessKind.MASTER).stream()
            .flatMap((node) -> cluster.command(node, "/areas", body).stream()).findFirst().map(RefusalCode::valueOf)
            .orElseThrow(() -> ErrorCode.RESULT_UNKNOWN.exception(
                "no master has confirmed the command; repeat it, which is harmless"));
    }

    private static ObjectNode resultOf(final RefusalCode code, final String name, final String outcome)
    {
        return switch (code)
        {
            case NONE -> Cluster.arguments().put("area", name).put("outcome", outcome);
            case AREA_UNKNOWN -> throw ErrorCode.TARGET_UNKNOWN.exception("there is no area " + name);
            default -> throw ErrorCode.AREA_REFUSED.exception(code + ": " + switch (code)
            {
                case GAME_TYPE_UNKNOWN -> "no game node runs this game";
                case SEATS_OUT_OF_RANGE -> "the game does not allow this capacity";
                case AREAS_FULL -> "the cluster has the maximum number of areas";
                case VERSION_CONFLICT -> "other commands keep changing the area; repeat this one";
                default -> RefusalSentences.of(code);
            });
        };
    }

    private static byte[] gameOf(final String name)
    {
        try
        {
            return GameTypes.bytesOf(name);
        }
        catch (final IllegalArgumentException ex)
        {
            throw ErrorCode.OPTION_INVALID.exception(ex.getMessage());
        }
    }

    private static long wordOf(final String what, final String text)
    {
        require(Keyword.isKeyword(text), what + " has 1 to 12 of a-z 0-9 - _ . unlike '" + text + "'");
        return Keyword.of(text);
    }

    private static int number(final JsonNode area, final String field, final int standard, final int min, final int max)
    {
        final long value = area.path(field).asLong(standard);
        require(value >= min && value <= max, field + " must be " + min + " to " + max + ", not " + value);
        return (int)value;
    }

    private static void require(final boolean isValid, final String sentence)
    {
        if (!isValid)
        {
            throw ErrorCode.OPTION_INVALID.exception(sentence);
        }
    }
}
