package io.muster.world.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.Keyword;
import io.muster.codecs.RefusalCode;

import java.util.Base64;
import java.util.IntSummaryStatistics;
import java.util.List;

/** The rows of an owner as JSON. Couchbase stores this format, so a change of it needs a new version of the schema. */
final class OwnerJson
{
    private OwnerJson()
    {
    }

    static ObjectNode of(final OwnerRows rows)
    {
        final OwnerHead head = rows.head;
        final ObjectNode json = JsonNodeFactory.instance.objectNode()
            .put("version", head.version()).put("entries", head.entries()).put("fence", head.holder().fence())
            .put("isHeld", head.holder().isHeld()).put("waitingSinceMs", head.holder().waitingSinceMs())
            .put("isErased", head.isErased());
        rows.balances.forEach(json.putObject("balances")::put);
        final ArrayNode documents = json.putArray("documents");
        rows.documents.forEach((key, row) -> documents.addObject().put("collection", Keyword.text(key.collection()))
            .put("name", key.name()).put("version", row.version()).put("contents", row.contents()));
        json.putArray("marks").addAll(rows.marks.values().stream().map(OwnerJson::of).toList());
        return json.setAll(of(rows.ledger));
    }

    /** The two numbers with 64 significant bits are texts, because tools that read JSON would round them. */
    static ObjectNode of(final Mark mark)
    {
        return JsonNodeFactory.instance.objectNode()
            .put("writer", Long.toString(mark.writer())).put("number", mark.number())
            .put("digest", Long.toString(mark.digest())).put("code", mark.code().name())
            .put("version", mark.version()).put("timeMs", mark.timeMs());
    }

    static ObjectNode of(final List<LedgerEntry> entries)
    {
        final ObjectNode json = JsonNodeFactory.instance.objectNode();
        final ArrayNode ledger = json.putArray("ledger");
        entries.forEach((it) -> ledger.addObject().put("entry", it.entry()).put("timeMs", it.timeMs())
            .put("asset", it.asset()).put("delta", it.delta()).put("balance", it.balance())
            .put("counterAccount", it.counterAccount()).put("reason", it.reason()).put("instanceId", it.instanceId()));
        return json;
    }

    /** @throws IllegalArgumentException if a field is missing. */
    static OwnerRows rowsOf(final JsonNode json)
    {
        final OwnerRows rows = new OwnerRows();
        json.required("balances").properties().forEach((it) -> rows.balances.put(it.getKey(), it.getValue().asLong()));
        for (final JsonNode document : json.required("documents"))
        {
            final byte[] contents = Base64.getDecoder().decode(text(document, "contents"));
            rows.documents.put(new DocumentKey(Keyword.of(text(document, "collection")), text(document, "name")),
                new DocumentRow(number(document, "version"), contents.length, contents));
        }
        for (final JsonNode mark : json.required("marks"))
        {
            rows.marks.put(number(mark, "writer"), markOf(mark));
        }
        rows.ledger.addAll(entriesOf(json));

        final IntSummaryStatistics counted = rows.documents.entrySet().stream()
            .filter((it) -> OwnerHead.Usage.counts(it.getKey().collection()))
            .mapToInt((it) -> it.getValue().length()).summaryStatistics();
        rows.head = new OwnerHead(number(json, "version"), number(json, "entries"),
            new OwnerHead.Usage((int)counted.getCount(), (int)counted.getSum(), rows.balances.size()),
            new OwnerHead.Holder(
                number(json, "fence"), json.required("isHeld").asBoolean(), number(json, "waitingSinceMs")),
            json.required("isErased").asBoolean());
        return rows;
    }

    static Mark markOf(final JsonNode json)
    {
        return new Mark(number(json, "writer"), number(json, "number"), number(json, "digest"),
            RefusalCode.valueOf(text(json, "code")), number(json, "version"), number(json, "timeMs"));
    }

    static List<LedgerEntry> entriesOf(final JsonNode json)
    {
        return json.required("ledger").valueStream().map((it) -> new LedgerEntry(number(it, "entry"),
            number(it, "timeMs"), text(it, "asset"), number(it, "delta"), number(it, "balance"),
            text(it, "counterAccount"), text(it, "reason"), number(it, "instanceId"))).toList();
    }

    static long number(final JsonNode json, final String field)
    {
        return Long.parseLong(text(json, field));
    }

    private static String text(final JsonNode json, final String field)
    {
        return json.required(field).asText();
    }
}
