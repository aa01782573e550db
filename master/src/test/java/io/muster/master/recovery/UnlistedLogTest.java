package io.muster.master.recovery;

import io.aeron.CommonContext;
import io.aeron.ExclusivePublication;
import io.aeron.archive.Archive;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.status.RecordingPos;
import io.aeron.cluster.RecordingLog;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.muster.master.engine.Engine;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.master.recording.RecordingLayout;
import io.muster.node.Await;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A replica that was killed in its first election: its archive has a log, and Aeron's recording log is empty. */
class UnlistedLogTest
{
    private static final String CHANNEL = "aeron:ipc?term-length=64k";

    private final List<String> warnings = new ArrayList<>();
    private File archiveDir;
    private MediaDriver driver;
    private Archive archive;
    private AeronArchive client;

    @TempDir
    File dir;

    @BeforeEach
    void start()
    {
        archiveDir = new File(dir, "archive");
        final String aeronDir = CommonContext.generateRandomDirName();
        driver = MediaDriver.launch(new MediaDriver.Context()
            .aeronDirectoryName(aeronDir)
            .threadingMode(ThreadingMode.SHARED)
            .dirDeleteOnStart(true)
            .dirDeleteOnShutdown(true));
        archive = Archive.launch(new Archive.Context()
            .aeronDirectoryName(aeronDir)
            .archiveDir(archiveDir)
            .controlChannelEnabled(false)
            .archiveClientContext(new AeronArchive.Context().controlResponseChannel(CHANNEL))
            .replicationChannel("aeron:udp?endpoint=127.0.0.1:0")
            .segmentFileLength(64 * 1024));
        client = AeronArchive.connect(new AeronArchive.Context()
            .aeronDirectoryName(aeronDir)
            .controlRequestChannel(archive.context().localControlChannel())
            .controlRequestStreamId(archive.context().localControlStreamId())
            .controlResponseChannel(CHANNEL));
    }

    @AfterEach
    void stop()
    {
        CloseHelper.closeAll(client, archive, driver);
    }

    @Test
    void shouldContinueWithTheLog()
    {
        assertNull(RecordingLayout.lastLog(archiveDir));
        record(TermEvents.event(2, 0));
        new RecordingLog(dir, true).close();

        final RestoredState restored = new Recovery(
            dir, archiveDir, null, () -> new Engine(EngineSettings.DEFAULT, 1), warnings::add)
            .restore(client, Long.MAX_VALUE);
        assertEquals(0, restored.position());
        assertTrue(warnings.get(0).startsWith("M0144 "), warnings.toString());
        try (RecordingLog log = new RecordingLog(dir, false))
        {
            assertEquals(2, log.findLastTerm().leadershipTermId);
            assertEquals(RecordingLayout.lastLog(archiveDir).recordingId(), log.findLastTermRecordingId());
        }
    }

    private void record(final byte[] message)
    {
        final ExclusivePublication log =
            client.addRecordedExclusivePublication(CHANNEL, RecordingLayout.LOG_STREAM);
        final CountersReader counters = client.context().aeron().countersReader();
        Await.until(60, () -> "a recorded message", () -> log.offer(new UnsafeBuffer(message)) > 0);
        Await.until(60, () -> "the recording", () ->
        {
            final int counter = RecordingPos.findCounterIdBySession(counters, log.sessionId(), client.archiveId());
            return counter >= 0 && counters.getCounterValue(counter) == log.position();
        });
        client.stopRecording(log);
        log.close();
    }
}
