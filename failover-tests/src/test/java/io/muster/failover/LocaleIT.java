package io.muster.failover;

import io.muster.console.Muster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Scripts parse the output, so it must not have Arabic digits or a dotless i. */
@Tag("operators")
@Tag("clusterless")
class LocaleIT
{
    private static final int ENDS_S = 60;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"ar-EG", "tr-TR"})
    void shouldPrintTheSameInEveryLocale(final String locale)
    {
        final String[] parts = locale.split("-");
        final List<String> jvm = List.of("-Duser.language=" + parts[0], "-Duser.country=" + parts[1]);

        final MusterProcess refused = start(jvm, "simulate", "--steps", "1").awaitEnd(ENDS_S);
        assertEquals("muster: M0201 --steps is from 10 to 1000000, not 1",
            refused.err().lines().findFirst().orElse(""), refused::text);

        final MusterProcess simulated =
            start(jvm, "simulate", "--match", "--seed", "7", "--steps", "100").awaitEnd(ENDS_S);
        assertTrue(simulated.out().matches("(?s)seeds from 7 on, 100 steps each.* 1 seeds in \\d\\.\\d\\d minutes.*"),
            simulated::text);

        final MusterProcess node = start(jvm, "node", "session", "--jvm", jvm.get(0), "--set",
            "node.id=0").awaitEnd(ENDS_S);
        assertTrue(node.err().startsWith("muster: M0104 command line: node.id: 0 is not from 1"), node::text);
        assertFalse(node.text().chars().anyMatch((character) -> character > 127), node::text);
    }

    private MusterProcess start(final List<String> jvm, final String... words)
    {
        final List<String> command = Muster.inOwnJvm(jvm);
        command.addAll(List.of(words));
        return MusterProcess.start(folder, command);
    }
}
