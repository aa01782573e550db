package io.muster.master.snapshot;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.ExclusivePublication;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.SourceLocation;
import io.aeron.archive.status.RecordingPos;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.muster.codecs.ClusterSetting;
import io.muster.master.engine.Engine;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.master.engine.snapshot.SnapshotException;
import io.muster.master.recording.RecordedMessageReader;
import io.muster.master.recording.RecordingLayout;
import io.muster.node.status.Counters;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Snapshots are recorded by a real archive while commands continue. */
class BackgroundSnapshotTest
{
    private static final String CHANNEL = "aeron:ipc?alias=snapshot|term-length=256k|mtu=32k";
    private static final String CONTROL = "aeron:ipc?term-length=64k";
    private static final int STREAM_ID = 106;
    private static final int USERS = 300;
    private static final EngineSettings SETTINGS = TestLog.SETTINGS
        .with(ClusterSetting.NODES_MAX, 4)
        .with(ClusterSetting.USERS_MAX, 3 * USERS)
        .with(ClusterSetting.INSTANCES_MAX, 1);

    @TempDir
    Path dir;

    private final String aeronDir = CommonContext.generateRandomDirName();
    private final MediaDriver driver = MediaDriver.launch(new MediaDriver.Context()
        .aeronDirectoryName(aeronDir)
        .threadingMode(ThreadingMode.SHARED)
        .timerIntervalNs(20_000_000)
        .dirDeleteOnShutdown(true));
    private final SnapshotCounters counters = new SnapshotCounters(new Counters());
    private final TestLog log = new TestLog(SETTINGS);
    private final TestNode session = TestNode.session(log, 1).up();
    private BackgroundSnapshot snapshot;
    private Archive server;
    private AeronArchive archive;
    private int userId;

    @AfterEach
    void close()
    {
        CloseHelper.closeAll(snapshot, archive, server, driver);
    }

    @Test
    void shouldRecordTheStateAtTheBeginning()
    {
        launch();
        enterUsers(USERS);
        final List<DirectBuffer> expected = TestLog.snapshotOf(log.engine());
        final long recordingId = begin();
        while (snapshot.isActive())
        {
            enterUsers(userId < 2 * USERS ? 1 : 0);
            assertEquals(1, counters.unfinished.get());
            snapshot.poll();
        }
        assertEquals(0, counters.unfinished.get());
        assertEquals(1, counters.completed.get());
        assertTrue(log.engine().users() > USERS);
        assertEquals(expected, TestLog.snapshotOf(restore(recordingId)));
    }

    @Test
    void shouldCompleteASnapshotBeforeTheNext()
    {
        launch();
        enterUsers(USERS);
        final long first = begin();
        enterUsers(USERS);
        final long second = begin();
        assertEquals(1, counters.completed.get());
        assertEquals(USERS, restore(first).users());
        while (snapshot.isActive())
        {
            snapshot.poll();
        }
        assertEquals(2 * USERS, restore(second).users());
    }

    @Test
    void shouldLeaveAnIncompleteSnapshotWhenTheReplicaStops()
    {
        launch();
        enterUsers(USERS);
        final long recordingId = begin();
        snapshot.close();
        assertEquals(0, counters.completed.get());
        while (archive.getStopPosition(recordingId) == AeronArchive.NULL_POSITION)
        {
            // The archive has not noticed yet that the publication is closed.
            Thread.yield();
        }
        assertThrows(SnapshotException.Incomplete.class, () -> restore(recordingId));
    }

    private void launch()
    {
        server = Archive.launch(new Archive.Context()
            .aeronDirectoryName(aeronDir)
            .archiveDir(dir.toFile())
            .controlChannel("aeron:udp?endpoint=127.0.0.1:0")
            .localControlChannel(CONTROL)
            .recordingEventsEnabled(false)
            .replicationChannel("aeron:udp?endpoint=127.0.0.1:0")
            .threadingMode(ArchiveThreadingMode.SHARED));
        archive = connect();
        snapshot = new BackgroundSnapshot(this::connect, () -> {}, counters);
    }

    private AeronArchive connect()
    {
        return AeronArchive.connect(new AeronArchive.Context()
            .aeron(Aeron.connect(new Aeron.Context().aeronDirectoryName(aeronDir)))
            .ownsAeronClient(true)
            .controlRequestChannel(CONTROL)
            .controlResponseChannel(CONTROL)
            .controlRequestStreamId(AeronArchive.Configuration.localControlStreamId()));
    }

    private void enterUsers(final int count)
    {
        for (int i = 0; i < count; i++)
        {
            userId++;
            session.exchange((it) -> it.enter(userId, userId, "user-" + userId));
        }
    }

    /** Begins a snapshot as Aeron does: with a message of its own in a new recording. */
    private long begin()
    {
        final Aeron aeron = archive.context().aeron();
        try (ExclusivePublication publication = aeron.addExclusivePublication(CHANNEL, STREAM_ID))
        {
            archive.startRecording(
                CHANNEL + "|session-id=" + publication.sessionId(), STREAM_ID, SourceLocation.LOCAL, true);
            final CountersReader reader = aeron.countersReader();
            int counterId = CountersReader.NULL_COUNTER_ID;
            while (counterId == CountersReader.NULL_COUNTER_ID)
            {
                counterId = RecordingPos.findCounterIdBySession(reader, publication.sessionId(), Aeron.NULL_VALUE);
            }
            while (publication.offer(new UnsafeBuffer(new byte[100])) < 0)
            {
                Thread.onSpinWait();
            }
            snapshot.begin(log.engine()::beginSnapshot, publication, reader);
            return RecordingPos.getRecordingId(reader, counterId);
        }
    }

    private Engine restore(final long recordingId)
    {
        final Engine engine = new Engine(SETTINGS);
        final RecordingLayout recording = RecordingLayout.of(archive, recordingId);
        final RecordedMessageReader messages = new RecordedMessageReader(dir.toFile(), null);
        messages.begin(recording, recording.startPosition());
        assertTrue(messages.next());
        while (messages.next())
        {
            engine.restore(messages.buffer(), messages.offset(), messages.length());
        }
        engine.finishRestore();
        return engine;
    }
}
