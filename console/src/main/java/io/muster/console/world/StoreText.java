package io.muster.console.world;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.world.SlotTable;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;

import static io.muster.console.world.WorldText.section;
import static io.muster.console.world.WorldText.table;
import static io.muster.operations.operate.OperationText.printable;

/** Prints the replies about the store for people. */
final class StoreText
{
    private StoreText()
    {
    }

    static void status(final JsonNode status, final PrintWriter out)
    {
        final List<String> problems = problemsOf(status);
        problems.forEach((problem) -> out.println(printable(problem)));
        if (problems.isEmpty())
        {
            out.println("Every world node reaches every database, and no owner is parked.");
        }
        if (status.path("slotsToMove").asInt() > 0)
        {
            out.println(status.path("slotsToMove") + " slots have yet to move to the newest shard; " +
                "./muster operations shows the addition.");
        }
        final JsonNode shards = status.path("shards").deepCopy();
        shards.forEach((shard) -> ((ObjectNode)shard).put("state", shard.path("awayOn").isEmpty() ? "up" : "away"));
        section(out, "Shards, which share " + SlotTable.SLOTS + " slots of accounts", shards, "shard state slots url");
        section(out, "Spools, with the writes that wait for the store", status.path("spools"),
            "node replies=isReplying writes bytes limitBytes oldestMs parkedOwners");
        section(out, "Operations since the start of each node (wait: in the node's queue)", status.path("statistics"),
            "node shard operation waitP50Ms waitP99Ms databaseP50Ms databaseP99Ms results");
        section(out, "Latest slow operations", status.path("slowOperations"),
            "time=@timeMs node shard operation owner waitMs databaseMs");
        status.optional("audit").ifPresent((audit) -> audit(audit, out));
    }

    private static void audit(final JsonNode audit, final PrintWriter out)
    {
        final ArrayNode assets = JsonNodeFactory.instance.arrayNode();
        audit.path("assets")
            .forEachEntry((asset, sums) -> assets.addObject().put("asset", asset).setAll((ObjectNode)sums));
        section(out, "Ledger (accounts: " + audit.path("owners") + ", entries: " + audit.path("entries") + ")",
            assets, "asset granted=minted spent=sunk held");
        if (!audit.path("isComplete").asBoolean(true))
        {
            out.println("This bucket is from release 0.3. The audit lacks the owners that nobody has written since.");
        }
        out.println(audit.path("mismatches").asLong() == 0 ? "The ledger explains every balance." :
            audit.path("mismatches") + " balances differ from the ledger, for example:");
        audit.path("examples").forEach((example) -> out.println(printable(example.asText())));
    }

    private static List<String> problemsOf(final JsonNode status)
    {
        final List<String> problems = new ArrayList<>();
        if (status.path("worldNodes").isEmpty())
        {
            problems.add("The cluster has no world node, so it has no accounts and no store.");
        }
        status.path("worldNodes").valueStream()
            .filter((node) -> !node.path("isReplying").asBoolean() || node.path("areAccountsAway").asBoolean())
            .forEach((node) -> problems.add(node.path("node").asText() + (node.path("isReplying").asBoolean() ?
                " cannot reach the database of accounts." : " does not reply.")));
        status.path("shards").forEach((shard) -> shard.path("awayOn").forEach((node) -> problems.add(
            node.asText() + " cannot reach shard " + shard.path("shard") + ": " + shard.path("problem").asText())));
        status.path("spools").valueStream().filter((spool) -> spool.path("parkedOwners").asInt() > 0)
            .forEach((spool) ->
                problems.add(spool.path("node").asText() + " has parked owners: ./muster store parked"));
        status.path("spools").valueStream().filter((spool) -> !spool.path("isReplying").asBoolean())
            .forEach((spool) -> problems.add(spool.path("node").asText() + " does not reply; writes may wait there."));
        return problems;
    }

    static void parked(final JsonNode page, final PrintWriter out)
    {
        table(out, page.path("items"), "owner node since=@sinceMs cause=code waiting=writes refusedWrite=changes");
        out.println(page.path("items").isEmpty() ? "No owner is parked." :
            "Correct the cause and run ./muster store retry OWNER, or drop the write with ./muster store skip OWNER.");
        if (page.path("items").valueStream().anyMatch((it) -> it.path("code").asText().equals("STORE_OLDER")))
        {
            out.println("STORE_OLDER: the store has lost earlier writes of the owner, as by a restore. There, skip " +
                "drops all waiting writes. retry applies them all, also if their payment or their account is gone.");
        }
        page.path("silentNodes")
            .forEach((node) -> out.println(node.asText() + " does not reply, so its spool is not included."));
    }
}
