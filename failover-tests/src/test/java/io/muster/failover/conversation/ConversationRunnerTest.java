package io.muster.failover.conversation;

import io.muster.codecs.EventAckEncoder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The judgements and the errors of the runner, with a driver of a few lines. */
class ConversationRunnerTest
{
    /** Connects for "visitor", and sends an EventAck with the number 5. The argument of "say" is a command. */
    private static final List<String> DRIVER = List.of("sh", "-c", """
        echo a banner
        while read -r command verb argument
        do
            case "$command $verb" in
                features*) echo features visitor say;;
                'app visitor') echo connect 0 7001;;
                'app say') eval "$argument";;
                advance*) eval "$tick";;
                opened*) echo send 0 HEADER0500000000000000;;
            esac
            echo done
        done""".replace("HEADER", IntStream.of(EventAckEncoder.BLOCK_LENGTH, EventAckEncoder.TEMPLATE_ID,
        EventAckEncoder.SCHEMA_ID, EventAckEncoder.SCHEMA_VERSION)
        .mapToObj((it) -> HexFormat.of().toHexDigits(Short.reverseBytes((short)it))).collect(Collectors.joining())));
    private static final String START = "== Title\napp visitor ada\nA connects 1\nA opens\n";

    @TempDir
    Path folder;

    @Test
    void shouldReadAByteOrderMarkAndCarriageReturns() throws IOException
    {
        play("\uFEFF" + (START + "A > EventAck eventSeq=4|5\n").replace("\n", "\r\n")).assertAllPassed();
    }

    @Test
    void shouldIgnoreAnEmptyLineOfTheDriver() throws IOException
    {
        play(START + "app say echo").assertAllPassed();
    }

    @Test
    void shouldKeepPaceWithAClientThatActsOnceInEachStep() throws IOException
    {
        final String counting = START + "ignore count\napp say 'tick=\"echo sees count \\$((n += 1))\"'\n";

        play(counting + "sees count 30").assertAllPassed();
        play(counting + "sees count 31").assertHas(1, "only [sees count 28, sees count 29, sees count 30], after");
    }

    @Test
    void shouldCountAndShowASkip() throws IOException
    {
        play(START + "== Second\napp join 5")
            .assertHas(0, "skipped own.txt:5: Second (needs join)", "1 passed, 0 failed, 1 skipped");
        play("== Only\napp join 5").assertHas(1, "0 passed");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '"', textBlock = """
        A > EventAck eventSeq=6;          A > EventAck eventSeq=5
        A > EventAck eventSeq=*!5;        expected: A > EventAck eventSeq=*!5
        in 10..20 A > EventAck;           after 0 ms
        A > Logout;                       came:     nothing
        later sees seat taken 5;          expected: sees seat taken 5
        app say 'echo sees surprise';     came:     sees surprise
        app say 'echo close 0';           came:     A closes
        app say 'echo send 0 0800';       the message ends too early
        app say 'echo send 0 0x08';       hexadecimal digits
        app say 'echo send 0 0000000eeb50'; the six bytes of TCP
        app say 'echo hello';             the driver wrote 'hello'
        A < Welcome heartbeatMs=1000;     every 1000 ms
        """)
    void shouldFailWithTheLineAndTheDifference(final String step, final String message) throws IOException
    {
        play(START + step).assertHas(1, "FAILED own.txt:5: Title", message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '"', textBlock = """
        A < Welcom;                       no message Welcom
        A < Login;                        Login goes player>session
        A > Login nam=ada;                Login has no field nam
        A < Closing code=TIRED;           code cannot be TIRED
        A < Welcome seat=256;             seat cannot be 256
        A < Welcome userId=$user;         $user has no value yet
        A < SessionNodes nodes=[nodeId=1; a bracket or a quote is missing
        B opens;                          B has not connected
        app jion 5;                       no feature jion
        app join;                         arguments of join
        do nothing;                       nothing is not defined
        wait long;                        this is no step
        == Empty;                         has no steps
        """)
    void shouldRefuseAMalformedConversationWithItsLine(final String step, final String message) throws IOException
    {
        play(START + step).assertHas(2, "own.txt:5: ", message);
    }

    @Test
    void shouldReportADriverThatEnds() throws IOException
    {
        play(START + "app say 'exit 3'").assertHas(2, "own.txt:5: the driver has ended with the status 3");
    }

    @Test
    void shouldReportADriverThatHangs()
    {
        RunnerReport.of(List.of("cat"), "--timeout", "1", "logins.txt").assertHas(2, "not written 'done' within 1 s");
    }

    private RunnerReport play(final String text) throws IOException
    {
        return RunnerReport.of(DRIVER, Files.writeString(folder.resolve("own.txt"), text).toString());
    }
}
