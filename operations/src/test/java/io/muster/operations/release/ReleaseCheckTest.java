package io.muster.operations.release;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.error.CodedException;
import io.muster.operations.release.ReleaseCheck.Transition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.muster.node.text.PlainJson.JSON;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Each paragraph of {@code changes.txt} has a title, a line for each change, and the verdict on the last change. */
class ReleaseCheckTest
{
    private static final String CARD = "enum Skin { PLAIN, GOLD } record Gear(Skin skin, List<Gear> inner) { } " +
        "@Saved record Card(String motto, @Formerly(\"rank\") @Range(min = 0, max = 9) int level, Gear gear, " +
        "Optional<String> note) { }";

    private static CompiledVersions versions;

    @BeforeAll
    static void compile(@TempDir final Path folder) throws IOException
    {
        versions = new CompiledVersions(folder, Stream.concat(Stream.of(CARD), cases().flatMap(String::lines)
            .filter((it) -> it.matches("(RELEASE|TRIAL) .*")).map((it) -> it.split(" ", 2)[1])).distinct().toList());
    }

    static Stream<String> cases() throws IOException
    {
        try (InputStream in = ReleaseCheckTest.class.getResourceAsStream("changes.txt"))
        {
            return Stream.of(new String(in.readAllBytes(), UTF_8).split("\n\n"));
        }
    }

    @ParameterizedTest
    @MethodSource("cases")
    void shouldNameExactlyTheHarmfulChanges(final String paragraph) throws IOException
    {
        final List<String> lines = paragraph.lines().toList();
        final Deque<VersionShapes> released = new ArrayDeque<>(List.of(new VersionShapes()));
        final List<String> store = new ArrayList<>();
        ReleaseCheck check = null;
        for (final String line : lines.subList(1, lines.size() - 1))
        {
            final Transition transition = Transition.valueOf(line.split(" ")[0]);
            final VersionShapes before = transition == Transition.BACK ? released.pop() : released.peek();
            final ShapeHistory history = new ShapeHistory(store);
            if (transition != Transition.BACK)
            {
                released.push(versions.describe(line.split(" ", 2)[1], paragraph.contains("in old jars")));
                history.addRemovals(before, released.peek());
            }
            history.add(line, released.peek(), List.of());
            check = new ReleaseCheck(before, released.peek(), new ShapeHistory(store), transition);
            store.addAll(history.unstored());
        }

        assertEquals(lines.get(lines.size() - 1), ((check.isRefused() ? "refused " : "passes ") + check.findings()
            .stream().map((it) -> it.harm() + " " + it.subject()).collect(Collectors.joining("; "))).strip(),
            paragraph);
    }

    @Test
    void shouldDescribeAJarOfAnEarlierRelease()
    {
        final VersionShapes market =
            VersionShapes.of(Path.of("../game/src/test/resources/releases/93ca4c75/market.jar"));

        assertEquals(Set.of("Race", "Voyage"), market.games.keySet());
        assertEquals(List.of("plot", "crop", "days"),
            market.find(Declared.Sort.PLAYER_METHOD, "farm.sow").get(0).value().parts()
            .stream().map(ValueShape.ShapePart::name).toList());
        assertTrue(market.savedRecords().containsKey("plot"));
        assertEquals(List.of(),
            new ReleaseCheck(market, market, new ShapeHistory(List.of()), Transition.TRIAL).findings());
    }

    @Test
    void shouldNameOnlyTheValuesThatGoBackBehindAPut()
    {
        final List<String> replaced = ReplacedValues.after(
            ReplacedValues.after(List.of(), prices(10, 1), prices(20, 1)), prices(20, 1), prices(30, 1));
        final Function<VersionShapes, List<String>> causes = (next) -> ReplacedValues
            .undone(replaced, prices(30, 1), next, ReleaseFinding.Harm.DATA)
            .stream().map(ReleaseFinding::cause).toList();

        assertEquals(List.of("the release undoes a change of config put: sword goes from 30 back to 10"),
            causes.apply(prices(10, 2)));
        assertEquals(List.of(), causes.apply(prices(30, 2)));
        assertEquals(List.of(), causes.apply(prices(40, 1)));
    }

    private static VersionShapes prices(final int sword, final int hat)
    {
        final VersionShapes version = new VersionShapes();
        version.configs.put("config/prices.json", "{\"sword\": " + sword + ", \"hat\": " + hat + "}");
        return version;
    }

    @Test
    void shouldSetOnlyFieldsThatTheRecordCanRead() throws IOException
    {
        final ObjectNode card = (ObjectNode)JSON.readTree("{\"motto\":\"\",\"rank\":1,\"gear\":{}}");
        final DocumentFields fields = new DocumentFields(card, versions.describe(CARD, false).recordsOf("card"),
            (path, json) -> ShapeHistory.read(json, JsonNode.class));

        Stream.of("motto=1337", "level=7", "gear.skin=GOLD", "note=true")
            .forEach((it) -> fields.set(it.split("=")[0], it.split("=")[1]));
        Stream.of("level=\"high\"", "level=1.5", "level=10", "level=4294967296", "gear.skin=PINK", "gear=[]", "moto=1",
            "gear={\"hat\":1}", "gear.inner=[{\"skin\":3}]").forEach((it) ->
            assertThrows(CodedException.class, () -> fields.set(it.split("=")[0], it.split("=")[1]), it));

        assertEquals("{\"motto\":\"1337\",\"rank\":7,\"gear\":{\"skin\":\"GOLD\"},\"note\":\"true\"}", card.toString());
    }
}
