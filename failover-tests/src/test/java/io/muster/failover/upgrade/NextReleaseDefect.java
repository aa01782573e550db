package io.muster.failover.upgrade;

import io.muster.failover.upgrade.NextReleaseSources.Edit;

/** A mistake with which the next release would differ from this one, although the cluster has the old level. */
enum NextReleaseDefect
{
    CONVERTS_NOTHING(new Edit("FeatureLevel", "level < NEWEST \\?", "false ?")),
    FILLS_A_NEW_FIELD_TOO_EARLY(new Edit("UserCommands", "if \\([^;{]*\\)(?= \\{ users)", "if (true)")),
    USES_A_NEW_INDEX_TOO_EARLY(new Edit("Table", "\\.level\\(\\) <= level;", ".level() >= 0;")),
    STORES_A_REPLY_UNCONVERTED(new Edit("ReplyWriter", "level\\.isOlder\\(\\) \\?", "false ?")),
    WRITES_A_SNAPSHOT_UNCONVERTED(new Edit("SnapshotWriter", "return trimmer == null \\?", "return true ?"));

    final Edit edit;

    NextReleaseDefect(final Edit edit)
    {
        this.edit = edit;
    }
}
