package io.muster.match;

import io.muster.match.json.JsonDocument;
import io.muster.match.language.QueueDefinition;
import io.muster.match.offline.OfflineRun;
import io.muster.match.offline.TicketFile;

import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Rule sets and tickets for tests, in JSON with single quotes. */
final class MatchFixture
{
    static final Path SAMPLES = Path.of("src/test/resources/samples");

    private MatchFixture()
    {
    }

    static JsonDocument json(final String text)
    {
        return JsonDocument.of("test", text.replace('\'', '"'));
    }

    static QueueDefinition sample(final String name)
    {
        return new QueueDefinition(JsonDocument.of(SAMPLES.resolve(name + ".json")));
    }

    /**
     * Returns two teams whose players have the number n, the string s and the list l. In rules, ALL(n) stands for all
     * values of n.
     */
    static QueueDefinition teams(final int min, final int max, final String rules, final String more)
    {
        return new QueueDefinition(
            json("{'ruleLanguageVersion':'1.0','playerAttributes':[{'name':'n','type':'number','default':0}," +
            "{'name':'s','type':'string','default':''},{'name':'l','type':'string_list','default':[]}]," +
            "'teams':[{'name':'t','quantity':2,'minPlayers':" + min + ",'maxPlayers':" + max + "}],'rules':[" +
            rules.replaceAll("ALL\\((.)\\)", "flatten(EACH($1))").replaceAll("EACH\\((.)\\)",
            "teams[*].players.attributes[$1]") + "]" + more + "}"));
    }

    static OfflineRun run(final QueueDefinition definition, final String tickets)
    {
        return new OfflineRun(definition, 3).run(TicketFile.read(json(tickets)), (done) -> {});
    }

    static void expect(final String text, final Object result)
    {
        assertTrue(result.toString().contains(text), result::toString);
    }
}
