package io.muster.operations.local;

import org.junit.jupiter.api.Test;

import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class JvmCommandLineTest
{
    @Test
    void shouldStartNodesWithTheSameFlagsAsTests()
    {
        final String running = String.join(" ", ManagementFactory.getRuntimeMXBean().getInputArguments());
        final String started = String.join(" ", JvmCommandLine.OPTIONS);

        // The JVM reports `--add-opens x` as `--add-opens=x`.
        assertTrue(running.contains(started.replace("--add-opens ", "--add-opens=")), running + "\n" + started);
    }

    @Test
    void shouldReadFlagsFromTheSameFileAsTheLaunchScript() throws Exception
    {
        final String script = Files.readString(Path.of(System.getProperty("muster.root"), "muster"));

        assertTrue(script.contains("io/muster/operations/local/jvm.properties"));
        for (final String flag : JvmCommandLine.OPTIONS)
        {
            assertFalse(script.contains(flag), "the script has a copy of " + flag);
        }
    }

    @Test
    void shouldStartTheSameJavaWithTheSameClassPath()
    {
        final List<String> command = JvmCommandLine.command(JvmCommandLineTest.class, List.of("-Xmx9m"));

        assertTrue(Files.isExecutable(Path.of(command.get(0))), command.get(0));
        assertTrue(command.contains("-Xmx9m"));
        assertEquals(JvmCommandLineTest.class.getName(), command.get(command.size() - 1));
    }

    @Test
    void shouldStartEachKindOfNodeWithoutTheConsolesLibraries() throws ClassNotFoundException
    {
        for (final ProcessKind kind : ProcessKind.values())
        {
            final List<String> command = JvmCommandLine.node(kind, List.of());
            final String mainClass = command.get(command.size() - 1);

            final Class<?> main = Class.forName(mainClass, false, getClass().getClassLoader());
            assertTrue(main.getPackageName().startsWith("io.muster." + kind.word()), mainClass);
            assertFalse(command.get(command.indexOf("-cp") + 1).contains("picocli"), command::toString);
        }
    }
}
