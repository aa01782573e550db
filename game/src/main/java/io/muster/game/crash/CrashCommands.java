package io.muster.game.crash;

import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.ReportCrashEncoder;
import io.muster.codecs.ReportTraceLineEncoder;
import io.muster.codecs.crash.CrashLimits;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;
import java.util.function.Predicate;

/** The commands that report one crash to the master: ReportCrash, then ReportTraceLine for each line. */
public final class CrashCommands
{
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final Queue<DirectBuffer> unsent = new ArrayDeque<>();

    CrashCommands(final Crash crash, final String capture, final String jars)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        add(buffer, new ReportCrashEncoder().wrapAndApplyHeader(buffer, 0, header).instanceId(crash.instanceId())
            .tick(crash.tick()).gameType(crash.gameType()).kind(crash.kind()).exception(lineOf(crash.exception()))
            .capture(capture).jars(jars).limit());
        for (final String line : crash.trace())
        {
            add(buffer, new ReportTraceLineEncoder().wrapAndApplyHeader(buffer, 0, header)
                .instanceId(crash.instanceId()).line(lineOf(line)).limit());
        }
    }

    private void add(final ExpandableArrayBuffer buffer, final int length)
    {
        unsent.add(new UnsafeBuffer(Arrays.copyOf(buffer.byteArray(), length)));
    }

    /**
     * Cuts a text between two characters. A message may quote a player's input, so control characters, which a terminal
     * would obey, become blanks.
     */
    public static String lineOf(final String text)
    {
        final ByteBuffer bytes = ByteBuffer.allocate(CrashLimits.TEXT_BYTES_MAX);
        StandardCharsets.UTF_8.newEncoder().onMalformedInput(CodingErrorAction.REPLACE)
            .encode(CharBuffer.wrap(text), bytes, true);
        return new String(bytes.array(), 0, bytes.position(), StandardCharsets.UTF_8).replaceAll("\\p{Cc}", " ");
    }

    /**
     * Sends the commands that remain, in order.
     *
     * @param link returns false if it has no room for a command.
     * @return false if commands remain; the caller retries later.
     */
    public boolean send(final Predicate<DirectBuffer> link)
    {
        while (!unsent.isEmpty() && link.test(unsent.peek()))
        {
            unsent.remove();
        }
        return unsent.isEmpty();
    }
}
