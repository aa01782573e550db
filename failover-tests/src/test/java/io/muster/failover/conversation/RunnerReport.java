package io.muster.failover.conversation;

import io.muster.failover.MusterProcess;
import io.muster.failover.conversation.runner.ConversationRunner;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The exit status and the output of the runner of conversations. */
public record RunnerReport(int status, String text)
{
    static final Path ROOT = Path.of(System.getProperty("muster.root"));

    /** Plays conversations with the command of a driver. The time limit only ends a hang. */
    public static RunnerReport of(final List<String> driver, final String... arguments)
    {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        final List<String> all = Stream.of(List.of("--timeout", "300"), List.of(arguments), List.of("--"), driver)
            .flatMap(List::stream).toList();
        return new RunnerReport(ConversationRunner.run(all, new PrintStream(out, true, UTF_8)), out.toString(UTF_8));
    }

    /** @param firstClasses the beginning of the class path, with its separator; or empty. */
    static List<String> javaDriver(final String firstClasses)
    {
        return List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1",
            "--add-opens", "java.base/jdk.internal.misc=ALL-UNNAMED",
            "-cp", firstClasses + System.getProperty("java.class.path"), JavaConversationDriver.class.getName());
    }

    static List<String> nodeDriver(final Path root, final String sdk)
    {
        MusterProcess.assumeInstalled("node");
        final String file = sdk.equals("typescript") ? "conversation-driver.mjs" : "conversation-plain-driver.mjs";
        return List.of("node", root.resolve("client/typescript/test").resolve(file).toString());
    }

    public void assertAllPassed()
    {
        assertHas(0, " passed, 0 failed, 0 skipped");
    }

    void assertHas(final int expectedStatus, final String... parts)
    {
        assertTrue(status == expectedStatus && Stream.of(parts).allMatch(text::contains), this::toString);
    }
}
