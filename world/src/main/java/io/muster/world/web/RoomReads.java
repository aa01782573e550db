package io.muster.world.web;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.AttributeKind;
import io.muster.codecs.BooleanType;
import io.muster.codecs.ConditionTest;
import io.muster.codecs.FindRoomsEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.ListedRoomDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RoomsFoundDecoder;
import io.muster.world.link.FoundRecords;
import io.muster.world.link.RecordSearch;
import io.muster.world.link.ReplicaQueries;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Reads room lists, with the query that players use, and the counts of players and instances. */
record RoomReads(ReplicaQueries queries)
{
    Map<String, ReadHandler> operations()
    {
        return Map.of("listRooms", this::list, "readCounts", (call) -> loadOf("session", null)
            .thenCombine(loadOf("game", null), (players, instances) ->
            JsonNodeFactory.instance.objectNode().put("players", players).put("instances", instances)));
    }

    /** Adds up the loads of the nodes of a kind: the users of session nodes, or the instances of game nodes. */
    private CompletableFuture<Long> loadOf(final String kind, final FoundRecords.NextPage after)
    {
        final RecordSearch search = new RecordSearch("nodes").where("kind", Keyword.of(kind)).columns("load");
        return queries.find(after == null ? search : search.after(after)).thenCompose((page) ->
        {
            final long load = page.records().stream().mapToLong((node) -> node.get("load").asLong()).sum();
            return page.next() == null ?
                CompletableFuture.completedFuture(load) : loadOf(kind, page.next()).thenApply((rest) -> load + rest);
        });
    }

    /** A cursor is the id of the last room of the previous page. */
    private CompletableFuture<ObjectNode> list(final ReadCall call)
    {
        final String cursor = call.cursor("[0-9]{1,18}");
        final List<Long> tags = call.text("tag").isEmpty() ? List.of() : List.of(Keyword.of(call.text("tag")));
        return queries.send((buffer, header, head) ->
        {
            final FindRoomsEncoder query = new FindRoomsEncoder().wrapAndApplyHeader(buffer, 0, header)
                .queryId(head.queryId()).position(head.position()).userId(0).nodeId(head.nodeId())
                .afterInstanceId(cursor.isEmpty() ? 0 : Long.parseLong(cursor)).gameType(call.text("game"))
                .roomsMax((short)call.limit()).types(0)
                .includesFull(Boolean.parseBoolean(call.text("full")) ? BooleanType.TRUE : BooleanType.FALSE);
            final FindRoomsEncoder.ConditionsEncoder conditions = query.conditionsCount(tags.size());
            tags.forEach((tag) -> conditions.next().field(tag).low(0).high(0).test(ConditionTest.TAGGED));
            return query.region("").limit();
        }).thenApply(RoomReads::pageOf);
    }

    private static ObjectNode pageOf(final DirectBuffer frame)
    {
        final RoomsFoundDecoder found =
            new RoomsFoundDecoder().wrapAndApplyHeader(frame, 0, new MessageHeaderDecoder());
        final List<ObjectNode> rooms = new ArrayList<>();
        final DirectBuffer room = new UnsafeBuffer(0, 0);
        for (final RoomsFoundDecoder.RoomsDecoder entry : found.rooms())
        {
            entry.wrapRoom(room);
            rooms.add(jsonOf(new ListedRoomDecoder().wrapAndApplyHeader(room, 0, new MessageHeaderDecoder())));
        }
        return ReadCall.page(
            rooms, found.hasMore() == BooleanType.TRUE ? rooms.get(rooms.size() - 1).get("id").asText() : null);
    }

    private static ObjectNode jsonOf(final ListedRoomDecoder room)
    {
        final ObjectNode json = JsonNodeFactory.instance.objectNode().put("id", Long.toString(room.instanceId()))
            .put("seatsTaken", room.seatsTaken()).put("seatsMax", room.seatsMax())
            .put("spectators", room.spectators()).put("spectatorsMax", room.spectatorsMax())
            .put("isLocked", room.isLocked() == BooleanType.TRUE)
            .put("isMatched", room.isMatched() == BooleanType.TRUE);
        final ObjectNode attributes = json.putObject("attributes");
        room.attributes().forEach((it) -> attributes.set(Keyword.text(it.name()), it.kind() == AttributeKind.KEYWORD ?
            json.textNode(Keyword.text(it.value())) : json.numberNode(it.value())));
        final ArrayNode tags = json.putArray("tags");
        room.tags().forEach((tag) -> tags.add(Keyword.text(tag.name())));
        final byte[] label = new byte[room.labelLength()];
        room.getLabel(label, 0, label.length);
        return json.put("label", new String(label, StandardCharsets.UTF_8));
    }
}
