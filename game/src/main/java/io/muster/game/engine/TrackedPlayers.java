package io.muster.game.engine;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.RefusalCode;
import io.muster.game.json.JsonText;

import java.util.LinkedHashSet;
import java.util.Set;

import static io.muster.node.text.PlainJson.JSON;

/** The player tracking of Agones: a set of ids that only the server reads. It has no effect on seats. */
final class TrackedPlayers
{
    static final String PATH = " /alpha/player/";
    static final String CONNECT = "POST" + PATH + "connect";
    static final String DISCONNECT = "POST" + PATH + "disconnect";
    static final String SET_CAPACITY = "PUT" + PATH + "capacity";
    static final String CAPACITY = "GET" + PATH + "capacity";
    static final String COUNT = "GET" + PATH + "count";
    static final String LIST = "GET" + PATH + "connected";
    /** The id follows. */
    static final String IS_CONNECTED = LIST + "/";
    static final String ID = "playerID";

    /** A larger capacity is refused. */
    private static final int CAPACITY_MAX = 10_000;
    private static final int ID_CHARS_MAX = 200;

    private final Set<String> ids = new LinkedHashSet<>();
    private long capacity;

    TrackedPlayers(final int capacity)
    {
        this.capacity = capacity;
    }

    /** Returns the reply, with numbers of 64 bits as texts. @throws SdkRefusal for a request that is not valid. */
    ObjectNode answer(final String route, final JsonNode body)
    {
        final ObjectNode reply = JSON.createObjectNode();
        switch (route)
        {
            case CONNECT -> reply.put("bool", connect(idOf(body)));
            case DISCONNECT -> reply.put("bool", ids.remove(idOf(body)));
            case IS_CONNECTED -> reply.put("bool", ids.contains(idOf(body)));
            case SET_CAPACITY -> capacity = capacityOf(body);
            case CAPACITY -> reply.put("count", String.valueOf(capacity));
            case COUNT -> reply.put("count", String.valueOf(ids.size()));
            case LIST -> ids.forEach(reply.putArray("list")::add);
            default -> throw new SdkRefusal(RefusalCode.METHOD_UNKNOWN, "there is no " + JsonText.shortened(route));
        }
        return reply;
    }

    /** Returns the part {@code status.players} of a GameServer. */
    ObjectNode status()
    {
        final ObjectNode json =
            JSON.createObjectNode().put("count", String.valueOf(ids.size())).put("capacity", String.valueOf(capacity));
        ids.forEach(json.putArray("ids")::add);
        return json;
    }

    private boolean connect(final String id)
    {
        SdkRefusal.require(ids.size() < capacity || ids.contains(id), "the capacity is " + capacity + " players");
        return ids.add(id);
    }

    /** Unreal's converter of JSON changes the case of a name. */
    private static String idOf(final JsonNode body)
    {
        final String id = body.path(body.has(ID) ? ID : "playerId").asText("");
        SdkRefusal.require(!id.isEmpty() && id.length() <= ID_CHARS_MAX,
            ID + " has 1 to " + ID_CHARS_MAX + " characters");
        return id;
    }

    private static long capacityOf(final JsonNode body)
    {
        final long count = body.has("count") ? body.get("count").asLong(-1) : 0;
        SdkRefusal.require(count >= 0 && count <= CAPACITY_MAX, "count is 0 to " + CAPACITY_MAX);
        return count;
    }
}
