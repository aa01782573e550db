package io.muster.operations.host;

import io.muster.node.Await;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertFalse;

class ClusterFileTest
{
    @Test
    void shouldStayDeletedAfterAnUpdateThatHasAlreadyReadTheFile(@TempDir final Path data) throws InterruptedException
    {
        new ClusterFile("logs", 7000, null, List.of()).write(data);
        final Thread deleter = new Thread(() -> ClusterFile.delete(data));

        ClusterFile.update(data, (file) ->
        {
            deleter.start();
            Await.until(60, () -> "the deletion waits or ends", () -> deleter.getState() != Thread.State.RUNNABLE);
            return file;
        });
        deleter.join();

        assertFalse(ClusterFile.exists(data));
    }
}
