package io.muster.operations.join;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.settings.MasterMembers;
import io.muster.operations.local.LocalCluster;
import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.List;

import static io.muster.node.text.PlainJson.JSON;
import static org.junit.jupiter.api.Assertions.assertEquals;

class JoinedNodesTest
{
    private static ObjectNode row(final String kind, final int id, final String host, final int playPort)
    {
        return JSON.createObjectNode().put("kind", kind).put("id", id).put("up", true)
            .put("eventEndpoint", host + ":20030").put("playEndpoint", host + ":" + playPort);
    }

    @Test
    void shouldFindTheStatusPagesOfJoinedNodesUnlessTheyAreRetired()
    {
        final List<ObjectNode> rows = List.of(
            row("game", 920_101, "[fd00::7]", 20_031),
            row("session", 910_101, "10.0.0.7", 20_031).put("draining", true),
            row("session", 910_102, "10.0.0.8", 20_031).put("up", false),
            row("session", 910_103, "10.0.0.9", 20_031).put("up", false).put("draining", true),
            row("session", 910_104, "10.0.0.9", 40_000),
            row("match", 920_105, "10.0.0.9", 20_031),
            row("session", 11, "10.0.0.9", 20_031));
        final LocalCluster masters = LocalCluster.ofMasters(MasterMembers.parse("0=127.0.0.1:20000"), Path.of(""));

        final LocalCluster twice = JoinedNodes.addTo(JoinedNodes.addTo(masters, rows), rows);

        assertEquals(List.of("master-0 127.0.0.1 20007", "session-101 10.0.0.7 20032", "session-102 10.0.0.8 20032",
            "game-101 fd00::7 20032"),
            twice.nodes().stream().map((it) -> it + " " + it.spec().host() + " " + it.spec().statusPort()).toList());
    }
}
