package io.muster.node.settings;

import io.muster.node.error.CodedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SettingsFileTest
{
    private static final String READ = "a.count=30000 a.flag=true a.size=2g a.text=x,y a.time=4s";

    private final List<String> warnings = new ArrayList<>();

    @TempDir
    private Path directory;

    @Test
    void shouldReadOrdinarySpellingsInEachFormat() throws IOException
    {
        final Map<String, String> texts = Map.of(
            "a.conf", "a {\n count = 30,000 # many\n flag\u00A0=\u00A0Yes, size: 2GiB\n text = x,y }\n" +
            "\"a.time\" = 4 seconds",
            "a.JSON", "/* all */ {\"a\": {\"count\": 30000, \"flag\": true,\n\"size\": \"2 GiB\", \"text\": \"x,y\"," +
            "},\u00A0\"a.time\": \"4 seconds\"}",
            "a.properties", "# all\\\na.count=30_000 \na.flag ON\na.size: \"2Gi\"\na.text=x,\\\n  y\n" +
            "a.time=4000 millis");
        for (final Map.Entry<String, String> text : texts.entrySet())
        {
            final Path file = file(text.getKey(), "\uFEFF" + text.getValue().replace("\n", "\r\n"));

            assertEquals(READ, valuesOf(file), text.getKey());
            assertEquals(READ, valuesOf(file("main.conf", "include \"" + text.getKey() + "\"")), text.getKey());
        }
        assertEquals(List.of(), warnings);
    }

    @Test
    void shouldRefuseAnAmbiguousValueWithFileLineAndCause() throws IOException
    {
        expectRefusal("M0105 a.conf:2: a.count: \"30.000\" is ambiguous", "a.conf", "\na.count = 30.000");
        expectRefusal("M0105 a.json:2: a.count: \"30.000\" is ambiguous", "a.json", "{\"a\":\n{\"count\": 30.000}}");
        expectRefusal("M0105 a.properties: a.count: \"30.000\" is ambiguous", "a.properties", "\na.count=30.000");
        expectRefusal("M0105 a.conf:1: a.time: \"1,5s\" is ambiguous", "a.conf", "a.time = 1,5s\na.count = 1");
        expectRefusal("M0105 a.conf:2: a.text: the quotes would be", "a.conf", "\na.text = \u201Cx\u201D");
        expectRefusal("M0105 a.conf:1: a.text: the quotes would be part of the value", "a.conf", "a.text = 'x'");
        expectRefusal("M0105 a.properties: a.text: the quotes would be", "a.properties", "a.text = \"x\"");
    }

    @Test
    void shouldRefuseAMalformedFileWithTheLine() throws IOException
    {
        expectRefusal("M0102 a.properties: each line of a .properties file", "a.properties", "a {\n time = 4s\n}");
        expectRefusal("M0102 a.properties: a backslash and u", "a.properties", "\na.text = C:\\users");
        expectRefusal("M0102 a.conf: 3: ", "a.conf", "a.text =\n# next\na.count = 1");
        expectRefusal("M0102 a.conf: groups are nested too deeply", "a.conf", "a{".repeat(100_000));
        expectRefusal("M0102 a.json:2: text follows the end", "a.json", "{\"a\": {}}\n, \"b\": 1}");
        expectRefusal("M0102 a.json:2: a is given twice; see also line 1", "a.json", "{\"a\": {},\n\"a\": {}}");
        expectRefusal("M0103 a.conf:1: a.tme: there is no such setting; did you mean", "a.conf", "\"a.tme\" = 1s");
    }

    @Test
    void shouldRefuseTheSyntaxOfOtherFormats() throws IOException
    {
        expectRefusal("M0102 a.conf: 2: ", "a.conf", "a.count = 1\n[a]\ntime = 4s");
        expectRefusal("M0102 a.conf: 2: ", "a.conf", "a:\n  time: 4s");
        expectRefusal("M0103 a.conf:2: ", "a.conf", "\n; a.count = 1");
        expectRefusal("M0102 a.properties: each line of a .properties file", "a.properties", "// note");
    }

    @Test
    void shouldRewordTheMessagesOfTheParser() throws IOException
    {
        expectRefusal("M0102 a.conf: 2: a closing brace is missing", "a.conf", "a { time = 4s\n");
        expectRefusal("M0102 a.conf: 2: text follows the closing brace", "a.conf", "{ a.time = 4s }\na.count = 5");
        expectRefusal("M0102 a.conf: 1: a closing quotation mark is missing", "a.conf", "a.text = \"x\n");
        expectRefusal("M0102 a.conf: 1: write a variable as ${NAME}", "a.conf", "a.text = $HOME/keys");
        expectRefusal("M0102 a.conf: 1: Expecting end of input or a comma, got ':'; if it belongs to the value, put",
            "a.conf", "a.text = wss://example.com");
        expectRefusal("M0102 a.conf: 1: ${NOBODY_SETS_THIS} has no value", "a.conf", "a.text = ${NOBODY_SETS_THIS}");
    }

    @Test
    void shouldReadAListWhereCommasSeparateValues() throws IOException
    {
        for (final Path file : List.of(file("a.conf", "a.parts = [\n  x\n  \"y:1\", 1.0,\n]"),
            file("a.json", "{\"a\": {\"parts\": [\"x\", \"y:1\", 1.0]}}"), file("a.properties", "a.parts=x,y:1,1.0")))
        {
            assertEquals("x,y:1,1.0", Settings.of(file, Map.of()).commaSeparated("a.parts", "", "parts"));
        }
        expectRefusal("M0105 a.json:2: a.text: expected a single value", "a.json", "{\n\"a.text\": [\"x\"]}");
    }

    @Test
    void shouldKeepTheMeaningOfValidHocon() throws IOException
    {
        final String values = "a.count=3 a.flag=false a.size=1k a.text=x a.time=1s";

        assertEquals(values, valuesOf(file("a.conf", "a.count = 3, a\n{\n text =\n  x\n}")));
        assertEquals(values, valuesOf(file("a.conf", "{\"a\": {count: 3.0, flag: null, text: \"\"\"x\"\"\"}}")));
        assertEquals(List.of(), warnings);
    }

    @Test
    void shouldRefuseAFileOrAnIncludeThatIsNotUtf8() throws IOException
    {
        for (final String name : List.of("a.conf", "a.json", "a.properties"))
        {
            Files.write(directory.resolve(name), "\n# Zo\u00EB".getBytes("windows-1252"));

            expectRefusal("M0102 " + name + ":2: the text is not UTF-8", "main.conf", "include \"" + name + "\"");
        }
    }

    @Test
    void shouldKeepTheDigitsOfAText() throws IOException
    {
        assertTrue(valuesOf(file("a.conf", "a.text = 007.10")).contains("a.text=007.10 "));
    }

    @Test
    void shouldRefuseAnIncludeThatIsMissing() throws IOException
    {
        file("shared.conf", "a.count = 7");

        assertTrue(valuesOf(file("a.conf", "include \"shared\"")).startsWith("a.count=7 "));
        expectRefusal("M0102 a.conf: cannot include absent.conf: it does not", "a.conf", "include \"absent.conf\"");
        expectRefusal("M0102 a.conf: cannot include none: it does not exist", "a.conf", "include file(\"none\")");
        expectRefusal("M0102 a.conf: cannot include none: it is not on the", "a.conf", "include classpath(\"none\")");
        expectRefusal("M0102 a.conf: cannot include absent.conf", "a.conf", "include required(\"absent.conf\")");
        expectRefusal("M0102 a.conf: a.conf includes itself", "a.conf", "include \"a.conf\"");
    }

    @Test
    void shouldWarnOfASettingThatIsGivenTwiceInOneFile() throws IOException
    {
        file("shared.conf", "a.count = 1");

        assertTrue(valuesOf(file("a.conf", "include \"shared.conf\"\na.count = 2\na.count = ${?nobody.sets.this}"))
            .startsWith("a.count=2 "));
        assertTrue(valuesOf(file("a.conf", "a.count = 2\na\n{\n  count = 3\n}")).startsWith("a.count=3 "));
        assertTrue(valuesOf(file("a.properties", "a.count=2\na.count=4")).startsWith("a.count=4 "));
        assertEquals(List.of("M0931 a.conf: a.count is given twice; the later value counts",
            "M0931 a.properties: a.count is given twice; the later value counts"), warnings);
    }

    @Test
    void shouldWarnOfAValueThatIsReadOtherwiseThanItLooks() throws IOException
    {
        valuesOf(file("a.conf", "a.text = /var//lib"));
        valuesOf(file("a.properties", "a.text = x # checked"));
        valuesOf(file("a.properties", "\na.text = data\\master"));
        valuesOf(file("b.properties", "a.text = [x, y]"));
        valuesOf(file("b.conf", "a.text = \"${HOME}/keys\""));
        valuesOf(file("c.conf", "a.text = \"data\\new\""));
        valuesOf(file("e.conf", "a.text = # later\n\ninclude \"shared.conf\""));
        valuesOf(file("d.conf", "# a=b#c \"${A}\"\na.text = \"x=1,2#y\\\\n\"${?nobody.sets.this} # \"${A}\""));

        assertEquals(List.of("M0932 a.conf:1:", "M0932 a.properties:1:", "M0932 a.properties:2:",
            "M0932 b.properties:1:", "M0932 b.conf:1:", "M0932 c.conf:1:", "M0932 e.conf:1:"),
            warnings.stream().map((warning) -> warning.substring(0, warning.indexOf(": ") + 1)).toList());
    }

    @Test
    void shouldSayThatAValueIsFromTheEnvironment() throws IOException
    {
        expectRefusal("M0105 env variables: a.count: ", "a.conf", "\na.count = ${PATH}");
    }

    private String valuesOf(final Path file)
    {
        final Settings settings = Settings.of(file, Map.of(), (warning) -> warnings.add(relative(warning)));
        settings.count("a.count", 1, 1, 100_000, "count");
        settings.flag("a.flag", false, "flag");
        settings.bytes("a.size", "1k", "1k", "4g", "size");
        settings.text("a.text", "", "text");
        settings.durationNs("a.time", "1s", "1s", "1h", "time");
        settings.validate();
        return settings.describe().stream().map((it) -> it.name() + "=" + it.value()).collect(Collectors.joining(" "));
    }

    private void expectRefusal(final String start, final String name, final String text) throws IOException
    {
        final Path file = file(name, text);
        final String message = relative(assertThrows(CodedException.class, () -> valuesOf(file)).getMessage());
        assertTrue(message.startsWith(start), message);
    }

    private String relative(final String message)
    {
        return message.replace(directory + "/", "");
    }

    private Path file(final String name, final String text) throws IOException
    {
        return Files.writeString(directory.resolve(name), text);
    }
}
