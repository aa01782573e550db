package io.muster.game.version;

import io.muster.node.error.ErrorCode;

import java.util.concurrent.CompletableFuture;

/** The way of versions to and from the masters: {@link MasterFiles} in a node, a fake in the simulation. */
public interface VersionSource
{
    /** The source of a host that runs only its own games. */
    VersionSource NONE = new VersionSource()
    {
        @Override
        public CompletableFuture<LoadedVersion> load(final long name)
        {
            return CompletableFuture.failedFuture(ErrorCode.GAME_JAR_UNUSABLE.exception("this host loads no version"));
        }

        @Override
        public CompletableFuture<LoadedVersion> publish(final LoadedVersion version)
        {
            return CompletableFuture.completedFuture(version);
        }
    };

    /**
     * Fetches and loads a version, and stores its public file. The future fails with VERSION_NOT_STORED if another
     * attempt may succeed, and otherwise with the reason for which this node cannot run the version.
     */
    CompletableFuture<LoadedVersion> load(long name);

    /** Tries a loaded version before it is deployed. After a failure, which is as above, the version is freed. */
    default CompletableFuture<LoadedVersion> tryOut(final LoadedVersion version)
    {
        return CompletableFuture.completedFuture(version);
    }

    /** Stores the files of an own jar on the masters. The future has that version, or fails as above. */
    CompletableFuture<LoadedVersion> publish(LoadedVersion version);
}
