package io.muster.console.load;

import java.nio.file.Path;
import java.util.List;

/**
 * A reader of the players' frames in captures. Only the replay tools may decode frames that are addressed to other
 * processes, so they provide it by {@code ServiceLoader}.
 */
public interface CaptureSource
{
    /**
     * Passes the frames of all directories to the scripts, in the order of their times.
     *
     * @throws io.muster.node.error.CodedException CAPTURE_UNPLAYABLE.
     */
    void read(List<Path> directories, CaptureScripts scripts);
}
