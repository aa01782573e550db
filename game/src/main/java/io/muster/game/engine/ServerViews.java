package io.muster.game.engine;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.Keyword;
import io.muster.game.Origin;

import java.util.Objects;

import static io.muster.node.text.PlainJson.JSON;

/** The JSON of an engine server: for its players, for its SDK and for operators. */
final class ServerViews
{
    private ServerViews()
    {
    }

    /** Returns the address that a player gets beside its pass. */
    static ObjectNode address(final EngineServer server, final String host)
    {
        final ObjectNode json = JSON.createObjectNode().put("host", host).put("port", server.ports.get(0));
        server.ports.forEach(json.putArray("ports")::add);
        return json;
    }

    /** Returns the SDK's GameServer. It has all fields, and numbers of 64 bits as texts, as Unity's SDK demands. */
    static ObjectNode gameServer(final EngineServer server, final String host)
    {
        final ObjectNode json = JSON.createObjectNode();
        final ObjectNode meta = json.putObject("object_meta").put("name", server.name).put("namespace", "muster")
            .put("uid", server.uid).put("resource_version", String.valueOf(server.revision)).put("generation", "1")
            .put("creation_timestamp", String.valueOf(server.created.getEpochSecond())).put("deletion_timestamp", "0");
        final ObjectNode annotations = meta.putObject("annotations");
        server.annotations.forEach(annotations::put);
        if (server.game != null)
        {
            final ArrayNode players = JSON.createArrayNode();
            server.game.roster.all().forEach((it) -> players.add(it.brief()));
            annotations.put("muster/instance", instance(server.game).toString())
                .put("muster/players", players.toString());
        }
        server.labels.forEach(meta.putObject("labels").put("muster/game", server.type.name())
            .put("muster/version", Keyword.text(server.type.version))::put);

        final int healthSeconds = server.type.file.healthSeconds();
        json.putObject("spec").putObject("health").put("disabled", healthSeconds == 0)
            .put("period_seconds", Math.max(1, healthSeconds / 3)).put("failure_threshold", 3)
            .put("initial_delay_seconds", server.type.file.startSeconds());
        addStatus(json.putObject("status").put("state", server.state.sdkName()).put("address", host), server, host);
        return json;
    }

    private static void addStatus(final ObjectNode status, final EngineServer server, final String host)
    {
        final ArrayNode ports = status.putArray("ports");
        for (int i = 0; i < server.ports.size(); i++)
        {
            ports.addObject().put("name", i == 0 ? "default" : EngineFile.PORTS.get(i))
                .put("port", server.ports.get(i));
        }
        status.putArray("addresses").addObject()
            .put("type", host.matches("[0-9.]+|.*:.*") ? "ExternalIP" : "ExternalDNS").put("address", host);
        status.set("players", server.tracked == null ? null : server.tracked.status());
        status.putObject("counters");
        status.putObject("lists");
    }

    private static ObjectNode instance(final EngineGame game)
    {
        final Origin origin = game.setup.origin();
        final ObjectNode json = JSON.createObjectNode().put("id", Roster.idOf(game.instanceId))
            .put("seats", game.setup.seatsMax()).put("match", Roster.idOf(origin.matchId()))
            .put("queue", origin.queue())
            .put("area", origin.area()).put("code", origin.code());
        json.set("parameters", JSON.valueToTree(game.setup.parameters().attributes()));
        return json.put("data", Roster.textOf(game.setup.parameters().bytes()))
            .put("isNodeStopping", game.isNodeStopping).put("isOver", game.isOver);
    }

    /** Returns a row of {@code muster engines}. */
    static ObjectNode row(final EngineServer server, final long pid)
    {
        final ObjectNode json = JSON.createObjectNode().put("name", server.name).put("game", server.type.name())
            .put("version", Keyword.text(server.type.version)).put("state", server.state.word())
            .put("port", server.ports.get(0)).put("pid", pid)
            .put("instance", server.game == null ? 0 : server.game.instanceId)
            .put("players", server.game == null || server.game.isOver ? 0 : server.game.roster.seated().size())
            .put("memoryBytes", server.residentBytes).put("startedMs", server.created.toEpochMilli());
        return json.put("failure", Objects.requireNonNullElse(server.failure, ""));
    }
}
