package io.muster.build;

import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Rules of the architecture that the compiler does not check. */
class ArchitectureTest
{
    private static final Architecture ARCHITECTURE = new Architecture(SourceTree.ofBuild());

    @Test
    void shouldConnectModulesOnlyByMessages()
    {
        expectNone(ARCHITECTURE.forbiddenModuleDependencies());
    }

    @Test
    void shouldKeepTheEngineDeterministic()
    {
        expectNone(ARCHITECTURE.nondeterminism());
    }

    @Test
    void shouldLetGamesBeWrittenWithoutTheServer()
    {
        expectNone(ARCHITECTURE.gameServerDependencies());
    }

    @Test
    void shouldRestrictLibrariesToTheirModules()
    {
        expectNone(ARCHITECTURE.misplacedLibraries());
    }

    @Test
    void shouldHaveNoCyclesBetweenPackages()
    {
        expectNone(ARCHITECTURE.packageCycles());
    }

    private static void expectNone(final List<String> violations)
    {
        assertEquals("", String.join("\n", violations));
    }
}
