package io.muster.replay.call;

import io.muster.codecs.CallRanEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.RunCallEncoder;
import io.muster.codecs.Trigger;
import io.muster.game.Document;
import io.muster.game.call.CallCapture;
import io.muster.node.capture.Capture;
import io.muster.node.capture.CaptureSettings;
import io.muster.node.capture.CaptureWriter;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;

class LongCallReplayTest
{
    private static final long CALL = 4711;
    private static final int DOCUMENTS = 20;
    private static final String TEXT = "0123456789".repeat(6_000);
    private static final byte[] BYTES = TEXT.getBytes(StandardCharsets.UTF_8);

    @ParameterizedTest
    @ValueSource(strings = { "64k", "2m" })
    void shouldCaptureACallOfMoreThanAMebibyte(final String ring, @TempDir final Path dir)
    {
        final CaptureSettings settings = new CaptureSettings(
            Settings.of(null, Map.of("capture.dir", dir.toString(), "capture.diskMin", "0", "capture.ring", ring)));
        final Capture capture = Capture.of(settings, new Counters());
        final CaptureWriter writer = new CaptureWriter(capture, settings, NodeKind.GAME, 1, () -> 1L, System.err);
        final CallCapture calls = new CallCapture(capture.createRing());
        writer.onStart();
        calls.add(CALL, runCall());
        calls.add(CALL, callRan());
        while (calls.poll() > 0)
        {
            writer.doWork();
        }
        writer.onClose();

        final CallReplay replay = CallReplay.of(List.of(dir), CALL);

        assertEquals(Collections.nCopies(DOCUMENTS, TEXT),
            replay.input().account().documents().stream().map(Document::text).toList());
        assertEquals(TEXT, replay.live().text());
    }

    private static byte[] runCall()
    {
        final RunCallEncoder message = new RunCallEncoder()
            .wrapAndApplyHeader(new ExpandableArrayBuffer(), 0, new MessageHeaderEncoder()).trigger(Trigger.PLAYER);
        message.balancesCount(0);
        message.collectionsCount(0);
        final RunCallEncoder.DocumentsEncoder documents = message.documentsCount(DOCUMENTS);
        for (int i = 0; i < DOCUMENTS; i++)
        {
            documents.next().collection(Keyword.of("bag")).version(1).name("" + i).putContents(BYTES, 0, BYTES.length);
        }
        message.name("shop.list").arguments("{}").putKey(BYTES, 0, 0);
        return Arrays.copyOf(message.buffer().byteArray(), message.limit());
    }

    private static byte[] callRan()
    {
        final CallRanEncoder message =
            new CallRanEncoder().wrapAndApplyHeader(new ExpandableArrayBuffer(), 0, new MessageHeaderEncoder());
        message.effectsCount(0);
        message.text("").putLongResult(BYTES, 0, BYTES.length);
        return Arrays.copyOf(message.buffer().byteArray(), message.limit());
    }
}
