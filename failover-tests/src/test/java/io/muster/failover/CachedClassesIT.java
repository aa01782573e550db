package io.muster.failover;

import io.muster.console.Muster;
import io.muster.node.machine.ClassCache;
import io.muster.operations.local.JvmCommandLine;
import io.muster.operations.local.ProcessKind;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** The result of {@code muster cache-classes}, which the build has run. A JVM silently ignores an unsuitable file. */
@Tag("packages")
class CachedClassesIT
{
    private static final int ENDS_S = 60;
    private static final List<String> FLAGS = JvmCommandLine.quickStart("-Xlog:class+load");

    @TempDir
    private Path folder;

    @BeforeEach
    void requireTheCache()
    {
        assumeTrue(ClassCache.ofThisProcess().isPresent(), "the build caches no classes for single tests");
    }

    /** The JDK caches no class of picocli, whose class files are for Java 5. */
    @Test
    void shouldServeTheConsole()
    {
        expectCached("io.muster.node.error.CodedException", Muster.inOwnJvm(FLAGS), "--version");
    }

    @ParameterizedTest
    @EnumSource
    void shouldServeEachKindOfNode(final ProcessKind kind)
    {
        expectCached("com.typesafe.config.ConfigFactory", JvmCommandLine.node(kind, FLAGS), "--print-settings");
    }

    private void expectCached(final String className, final List<String> command, final String option)
    {
        command.add(option);
        final MusterProcess run = MusterProcess.start(folder, command).awaitEnd(ENDS_S);

        assertEquals(0, run.exitStatus(), run::err);
        assertTrue(run.out().contains(className + " source: shared objects file"), command::toString);
    }
}
