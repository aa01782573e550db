package io.muster.checks;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class TestSummaryTest
{
    @TempDir
    private Path root;
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    @Test
    void shouldPrintTheTwentySlowestClasses() throws IOException
    {
        for (int i = 1; i <= 21; i++)
        {
            report("C" + i, i, "");
        }

        assertTrue(print());
        final List<String> lines = out.toString().lines().map(String::strip).toList();
        assertEquals("21.0 s  a.C21", lines.get(1));
        assertEquals(List.of("2.0 s  a.C2", "21 passed, 0 failed, 0 skipped"), lines.subList(20, lines.size()));
    }

    @Test
    void shouldAllowOnlyListedSkips() throws IOException
    {
        report("GoodIT", 1, "");
        report("DiskIT", 1, "<skipped message='needs root'/>");

        assertTrue(print("# A reason.", "DiskIT.shouldWork"));
        assertFalse(print("OtherIT.shouldWork"));
        assertTrue(out.toString().contains("allowed skips:\n  DiskIT.shouldWork(int)[1]: needs root"), out::toString);
    }

    @Test
    void shouldFailWithoutTestsOrWithAFailedTest() throws IOException
    {
        assertFalse(print());
        report("GoodIT", 1, "");
        assertTrue(print());
        report("LossIT", 1, "<failure>lost 3\n\tat org.junit.Assert\n\tat io.muster.LossIT</failure>");
        assertFalse(print());
        assertTrue(out.toString().contains("[1]\n    lost 3\n    at io.muster.LossIT\n"), out::toString);
    }

    @Test
    void shouldCountASecondRunOnlyAfterALateSetUpAndShowItsCause() throws IOException
    {
        report("SlowIT", 1, failedRun(TestSummary.LATE_START, "no leader"));
        assertTrue(print());
        assertTrue(out.toString().contains("set-up:\n  SlowIT.shouldWork(int)[1]\n    no leader\n"), out::toString);

        report("LossIT", 1, failedRun(TestSummary.LATE_START, "no leader") +
            failedRun("io.muster.node.WaitTimeoutException", "no event"));
        assertFalse(print());
        assertTrue(out.toString().contains("Failed:\n  LossIT.shouldWork(int)[1]\n    no event\n"), out::toString);
    }

    @Test
    void shouldResumeOnlyAfterClassesThatHaveEndedAndPassed() throws IOException
    {
        report("GoodIT", 1, "");
        report("GoodIT$Inner", 1, "");
        report("InterruptedIT$Inner", 1, "");
        report("suite.SharedIT", 1, "");
        report("LossIT", 1, "");
        report("LossIT$Inner", 1, "<failure>lost 3</failure>");
        report("DiskIT", 1, "<skipped message='needs root'/>");

        assertEquals(List.of("a/GoodIT.java"), new TestSummary(root, "reports").passedClasses());
    }

    private static String failedRun(final String type, final String trace)
    {
        return "<flakyError type='" + type + "'>\n  <stackTrace>" + trace + "</stackTrace>\n</flakyError>";
    }

    private boolean print(final String... allowedSkips) throws IOException
    {
        final Path list = Files.write(root.resolve("skips.txt"), List.of(allowedSkips));
        return new TestSummary(root, "reports").print(new PrintStream(out, true), TestSummary.listedIn(list));
    }

    private void report(final String name, final int seconds, final String result) throws IOException
    {
        Files.writeString(Files.createDirectories(root.resolve("m/target/reports")).resolve("TEST-" + name + ".xml"),
            "<testsuite name='a." + name + "' time='" + seconds + "'><testcase classname='a." + name +
            "' name='shouldWork(int)[1]'>" + result + "</testcase></testsuite>");
    }
}
