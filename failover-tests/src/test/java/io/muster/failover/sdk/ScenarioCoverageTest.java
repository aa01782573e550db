package io.muster.failover.sdk;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.muster.client.Player;
import io.muster.client.guild.PlayerGuild;
import io.muster.client.room.PartyRooms;
import io.muster.client.room.RoomWatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * A verb calls each public method of the Java SDK's facets, and a scenario has each verb. The drivers for TypeScript
 * and C# name their uncalled methods in {@code SdksTest}.
 */
class ScenarioCoverageTest
{
    private static final Pattern VERB = Pattern.compile("\"([\\w.]+)\"(?=(, \"\\w+\")* [-=]>)");
    private static final List<Class<?>> DRIVER = List.of(JavaPlayer.class, JavaFacetVerbs.class);

    @Test
    void shouldCallEachPublicMethodOfEachFacetInJava()
    {
        final List<Class<?>> facets = Stream.concat(Stream.of(PartyRooms.class, RoomWatch.class),
            Stream.of(Player.class.getMethods()).<Class<?>>map(Method::getReturnType)
            .filter((it) -> it.getSimpleName().startsWith("Player") && !it.isEnum())).toList();
        final JavaClasses classes =
            new ClassFileImporter().importClasses(Stream.concat(facets.stream(), DRIVER.stream()).toList());

        assertTrue(facets.contains(PlayerGuild.class));
        assertEquals(List.of(), facets.stream().flatMap((it) -> classes.get(it).getMethods().stream())
            .filter((it) -> it.getModifiers().contains(JavaModifier.PUBLIC) && !isCalled(it))
            .map(JavaMethod::getFullName).sorted().toList());
    }

    /** A short form of a method calls the long form. */
    private static boolean isCalled(final JavaMethod method)
    {
        return method.getAccessesToSelf().stream().anyMatch((call) ->
            DRIVER.stream().anyMatch(call.getOriginOwner()::isEquivalentTo) ||
            call.getOrigin() instanceof JavaMethod caller && !caller.equals(method) && isCalled(caller));
    }

    /** The verb "refusal" runs the verb that follows it. */
    @ParameterizedTest
    @ValueSource(strings = {
        "src/test/java/io/muster/failover/sdk/JavaPlayer.java", "../client/csharp/Tests~/Player.cs",
        "src/test/java/io/muster/failover/sdk/JavaFacetVerbs.java", "../client/csharp/Tests~/FacetVerbs.cs" })
    void shouldUseEachVerbInAScenario(final String driver) throws IOException
    {
        final String steps = Scenario.all().stream().filter((it) -> it.isFor(driver.endsWith(".cs") ? "cs" : "java"))
            .flatMap((it) -> it.steps().stream()).collect(Collectors.joining("\n"));
        final Set<String> used = Pattern.compile("(?m)(?:^\\w+ |\\$[a-z]+\\.|(?<= refusal) )([\\w.]+)")
            .matcher(steps).results().map((it) -> it.group(1)).collect(Collectors.toSet());
        final List<String> verbs =
            VERB.matcher(Files.readString(Path.of(driver))).results().map((it) -> it.group(1)).toList();

        assertFalse(verbs.isEmpty());
        assertEquals(List.of(), verbs.stream().filter((it) -> !used.contains(it)).toList());
    }
}
