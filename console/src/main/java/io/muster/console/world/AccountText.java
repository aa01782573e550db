package io.muster.console.world;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.operations.operate.OperationText;

import java.io.PrintWriter;
import java.util.stream.Collectors;

import static io.muster.console.world.WorldText.section;
import static io.muster.console.world.WorldText.table;
import static io.muster.console.world.WorldText.time;
import static io.muster.operations.operate.OperationText.printable;

/** Prints the replies about accounts for people. */
final class AccountText
{
    private static final int PREVIEW_BYTES_MAX = 60;
    private static final String COLUMNS = "id name state created=@createdMs lastLogin=@lastLoginMs";

    private AccountText()
    {
    }

    static void matches(final JsonNode page, final PrintWriter out)
    {
        if (page.path("items").isEmpty())
        {
            out.println("No account matches. Give a whole id, name, e-mail address or external subject.");
        }
        table(out, page.path("items"), COLUMNS);
    }

    static void list(final JsonNode page, final PrintWriter out)
    {
        if (page.path("items").isEmpty())
        {
            out.println("There are no accounts.");
        }
        table(out, page.path("items"), COLUMNS);
        page.optional("next").ifPresent((next) -> out.println("For more accounts add: --after " + next.asText()));
    }

    static void account(final JsonNode account, final PrintWriter out)
    {
        final JsonNode isOnline = account.path("isOnline");
        out.println("Account " + account.path("id") + ", " + printable(account.path("name").asText()) + ": " +
            account.path("state").asText() + ", " + (isOnline.isNull() ? "no master says whether it is online" :
            isOnline.asBoolean() ? "online as user " + account.at("/user/id") : "offline"));
        out.println("Created " + time(account.path("createdMs").asLong()) +
            ", last login " + time(account.path("lastLoginMs").asLong()));
        if (account.path("state").asText().equals("banned"))
        {
            out.println("Banned " + banEnd(account.path("banUntilMs").asLong()) + ": " +
                printable(account.path("banReason").asText()));
        }
        section(out, "Credentials", account.path("credentials"), "kind issuer subject linked=@createdMs id");
        if (account.path("credentials").findValuesAsText("kind").contains("email"))
        {
            out.println("The address is " + (account.path("isEmailVerified").asBoolean() ? "" : "not ") + "verified.");
        }
        if (account.has("storeProblem"))
        {
            out.println();
            out.println("Balances and ratings cannot be read: " + account.path("storeProblem").asText());
            return;
        }
        section(out, "Balances", account.path("balances"), "asset amount");
        if (!account.path("offered").isEmpty())
        {
            section(out, "In open offers, see ./muster work list id:" + account.path("id"), account.path("offered"),
                "asset amount");
        }
        section(out, "Ratings", account.path("ratings"), "queue mean deviation games");
    }

    static String banEnd(final long untilMs)
    {
        return untilMs == 0 ? "without an end" : "until " + time(untilMs);
    }

    static void documents(final JsonNode page, final PrintWriter out)
    {
        if (page.path("items").isEmpty())
        {
            out.println("There are no documents.");
        }
        final JsonNode rows = page.path("items").deepCopy();
        rows.forEach((document) -> ((ObjectNode)document).put("contents", previewOf(document)));
        table(out, rows, "collection name version bytes contents");
    }

    private static String previewOf(final JsonNode document)
    {
        final String text = document.path("text").asText("(binary)");
        final String preview =
            OperationText.shorten(text.substring(0, Math.min(text.length(), PREVIEW_BYTES_MAX + 1)), PREVIEW_BYTES_MAX);
        return preview.length() < text.length() ? preview + "..." : preview;
    }

    static void friends(final JsonNode page, final PrintWriter out)
    {
        if (page.path("items").isEmpty())
        {
            out.println("The account has no friends, requests or blocks.");
        }
        table(out, page.path("items"), "id relation");
    }

    static void ledger(final JsonNode page, final PrintWriter out)
    {
        if (page.path("items").isEmpty())
        {
            out.println("The ledger has no entries.");
        }
        table(out, page.path("items"), "entry time=@timeMs asset change=delta balance instance=instanceId reason" +
            (page.findValue("callId") == null ? "" : " call=callId"));
        if (page.has("next"))
        {
            out.println("For older entries add: --after " + page.path("next").asText());
        }
    }

    /** Returns the sentence about the result of a grant. */
    static String grant(final JsonNode result)
    {
        return (result.path("outcome").asText().equals("repeated") ?
            "This key was granted before, so nothing was changed. Now: " : "Granted. Now: ") +
            result.path("balances").valueStream()
                .map((balance) -> balance.path("amount") + " " + printable(balance.path("asset").asText()))
                .collect(Collectors.joining(", "));
    }
}
