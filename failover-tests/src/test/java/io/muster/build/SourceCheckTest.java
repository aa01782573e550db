package io.muster.build;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * The checks of classes can fail: each finds the violation that is added for it, and nothing in a valid repository.
 */
class SourceCheckTest
{
    @TempDir
    private Path root;
    private SampleRepository planted;

    @BeforeEach
    void makeRepository()
    {
        planted = new SampleRepository(root).write("codecs/" + MessageFlow.SDK_MESSAGES, "");
    }

    @Test
    void shouldFindNothingInAValidRepository()
    {
        planted.compile();

        assertEquals(List.of(), architecture());
        assertEquals(Set.of(), new MessageFlow(planted.tree()).violations());
        assertEquals(Set.of(), new MessageFlow(planted.tree()).unusedCodecs());
    }

    @Test
    void shouldFindNondeterminismInTheEngine()
    {
        final List<String> members = List.of(
            "long now() { return System.nanoTime(); }",
            "java.util.function.LongSupplier clock = System::currentTimeMillis;",
            "java.time.Instant now;",
            "double chance() { return Math.random(); }",
            "int hash() { return new Object().hashCode(); }",
            "int hash() { return System.identityHashCode(this); }",
            "java.util.Random random;",
            "java.util.Map<String, String> map = new java.util.HashMap<>();",
            "java.util.UUID id;",
            "Thread thread;",
            "java.util.concurrent.atomic.AtomicLong counter;",
            "java.io.File file;",
            "io.aeron.Publication publication;",
            "void visit(org.agrona.collections.Long2ObjectHashMap<String> map) { map.values(); }",
            "void visit(org.agrona.collections.Long2LongHashMap map) { map.forEachLong((k, v) -> {}); }",
            "java.util.function.Function<org.agrona.collections.Int2ObjectHashMap<String>, ?> f = m -> m.keySet();",
            "void visit(org.agrona.collections.LongHashSet set) { for (Long l : set) {} }");
        for (int i = 0; i < members.size(); i++)
        {
            planted.java("master", "E" + i,
                "package io.muster.master.engine;\nclass E" + i + " { " + members.get(i) + " }\n");
        }
        planted.compile();
        final List<String> found = new Architecture(planted.tree()).nondeterminism();

        for (int i = 0; i < members.size(); i++)
        {
            assertFound("<io.muster.master.engine.E" + i + ".", found);
        }
    }

    @Test
    void shouldFindADependencyThatTheArchitectureForbids()
    {
        planted.java("master", "Open", "package io.muster.master;\npublic final class Open {}\n");
        planted.java("session", "Short", "package io.muster.session;\nclass Short { io.muster.master.Open open; }\n");
        planted.compile();

        assertFound("io.muster.session.Short", new Architecture(planted.tree()).forbiddenModuleDependencies());
    }

    @Test
    void shouldFindAGameApiThatDependsOnTheServer()
    {
        planted.java("game", "Game", "package io.muster.game;\npublic interface Game { void tick(Seats seats); }\n");
        planted.java("game", "Seats", "package io.muster.game;\npublic interface Seats { io.aeron.Aeron aeron(); }\n");
        planted.compile();

        assertFound("io.muster.game.Seats", new Architecture(planted.tree()).gameServerDependencies());
    }

    @Test
    void shouldFindALibraryInTheWrongModule()
    {
        planted.java("client", "Wire", "package io.muster.client;\nclass Wire { io.aeron.Publication publication; }\n");
        planted.compile();

        assertFound("io.muster.client.Wire", new Architecture(planted.tree()).misplacedLibraries());
    }

    @Test
    void shouldFindACycleThroughARootPackage()
    {
        planted.java("game", "Stage", "package io.muster.game;\npublic class Stage { io.muster.game.b.B b; }\n");
        planted.java("game", "B", "package io.muster.game.b;\npublic class B { io.muster.game.Stage stage; }\n");
        planted.compile();

        assertFound("Cycle detected", new Architecture(planted.tree()).packageCycles());
    }

    @Test
    void shouldFindACycleOfPackages()
    {
        planted.java("node", "A", "package io.muster.node.a;\npublic class A { io.muster.node.b.B b; }\n");
        planted.java("node", "B", "package io.muster.node.b;\npublic class B { io.muster.node.a.A a; }\n");
        planted.compile();

        assertFound("Cycle detected", new Architecture(planted.tree()).packageCycles());
    }

    @Test
    void shouldFindAMessageEncodedByTheWrongModule()
    {
        planted.java("game", "Liar", "package io.muster.game;\nclass Liar { io.muster.codecs.LoginEncoder login; }\n");
        planted.compile();

        assertFound("game.Liar uses LoginEncoder, which is for player", new MessageFlow(planted.tree()).violations());
    }

    @Test
    void shouldFindAMessageWithoutAReceiver()
    {
        planted.java("session", "Gate", "package io.muster.session;\nfinal class Gate {}\n");
        planted.compile();

        assertEquals(Set.of("io.muster.codecs.LoginDecoder"), new MessageFlow(planted.tree()).unusedCodecs());
    }

    private List<String> architecture()
    {
        final Architecture architecture = new Architecture(planted.tree());
        final List<String> all = new ArrayList<>(architecture.forbiddenModuleDependencies());
        all.addAll(architecture.misplacedLibraries());
        all.addAll(architecture.nondeterminism());
        all.addAll(architecture.gameServerDependencies());
        all.addAll(architecture.packageCycles());
        return all;
    }

    private static void assertFound(final String text, final Collection<String> violations)
    {
        assertTrue(violations.stream().anyMatch((found) -> found.contains(text)), () -> text + " in " + violations);
    }
}
