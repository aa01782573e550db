package io.muster.failover.upgrade;

import io.muster.failover.upgrade.NextReleaseSources.Edit;

/** A mistake with which the next release would differ from this one, although the cluster has the old level. */
enum NextReleaseDefect
{
    CONVERTS_NOTHING("has digest", new Edit("FeatureLevel", "level < NEWEST \\?", "false ?")),
    FILLS_A_NEW_FIELD_TOO_EARLY("has digest", new Edit("UserCommands", "if \\([^;{]*\\)(?= \\{ users)", "if (true)")),
    USES_A_NEW_INDEX_TOO_EARLY(
        "snapshots of the releases differ", new Edit("Table", "\\.level\\(\\) <= level;", ".level() >= 0;")),
    STORES_A_REPLY_UNCONVERTED("has digest", new Edit("ReplyWriter", "level\\.isOlder\\(\\) \\?", "false ?")),
    WRITES_A_SNAPSHOT_UNCONVERTED(
        "snapshots of the releases differ", new Edit("SnapshotWriter", "return trimmer == null \\?", "return true ?"));

    /** A part of the message with which {@link NextReleaseAgrees} reports the defect. */
    final String symptom;
    final Edit edit;

    NextReleaseDefect(final String symptom, final Edit edit)
    {
        this.symptom = symptom;
        this.edit = edit;
    }
}
