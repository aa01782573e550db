package io.muster.replay.verify;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.master.engine.Engine;
import io.muster.master.engine.snapshot.SnapshotException;
import io.muster.master.recording.CorruptionException;
import io.muster.master.recording.ReplicaFiles;
import io.muster.master.recording.ValidSnapshots.SnapshotPair;
import io.muster.master.settings.EngineSettingsParser;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.replay.state.ReplayedMaster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.function.Predicate;

import static io.muster.node.text.PlainJson.JSON;

/** Checks one replica: its frames, its snapshots against its log, and the state after its log. */
public final class ReplicaCheck
{
    private final List<String> damages = new ArrayList<>();
    private final List<String> mismatches = new ArrayList<>();
    private final ReplicaFiles files;
    private final Map<String, String> overrides;
    private TermHashes hashes;
    private OptionalLong digest = OptionalLong.empty();
    private long beganAt;
    private long commands;
    private int snapshotsRight;
    private boolean hasSchema1;

    public ReplicaCheck(final ReplicaFiles files, final Map<String, String> overrides)
    {
        this.files = files;
        this.overrides = overrides;
    }

    public ReplicaCheck run(final long from, final long to)
    {
        hashes = TermHashes.of(files, from, to);
        if (hashes.corruption() != null)
        {
            damages.add(hashes.corruption());
        }
        try (ReplayedMaster master =
            new ReplayedMaster(files, EngineSettingsParser.override(overrides)).salvage())
        {
            beganAt = master.position();
            check((taken) -> taken.position() <= to, master);
            applyUpTo(to, master);
            digest = beganAt <= to && master.corruption() == null ?
                OptionalLong.of(master.engine().digest()) : OptionalLong.empty();
            check((taken) -> taken.position() > to, master);
            commands = master.commandsApplied();
            hasSchema1 = master.hasMetSchema1();
            if (master.corruption() != null && hashes.corruption() == null)
            {
                damages.add(master.corruption());
            }
        }
        catch (final CodedException refusal)
        {
            if (refusal.error() == ErrorCode.SCHEMA_TOO_NEW)
            {
                throw refusal;
            }
            damages.add(refusal.getMessage());
        }
        return this;
    }

    /** Checks snapshots in the order of their positions. */
    private void check(final Predicate<SnapshotPair> which, final ReplayedMaster master)
    {
        files.snapshots().stream().filter(which).sorted(Comparator.comparingLong(SnapshotPair::position))
            .forEach((taken) -> check(taken, master));
    }

    /** Applies entries, and never skips to a snapshot, since that is to be checked. */
    private static void applyUpTo(final long position, final ReplayedMaster master)
    {
        boolean isOn = true;
        while (isOn && master.position() < position)
        {
            isOn = master.stepUpTo(position);
        }
    }

    private void check(final SnapshotPair taken, final ReplayedMaster master)
    {
        if (taken.position() == beganAt && beganAt > 0)
        {
            // The log before it is purged: the replay started from this snapshot, so there is nothing to compare.
            return;
        }
        final Engine restored = master.newEngine();
        try
        {
            files.restore(taken, restored);
        }
        catch (final CorruptionException | SnapshotException ex)
        {
            damages.add("the snapshot at position " + taken.position() + " cannot be restored: " + ex.getMessage());
            return;
        }
        applyUpTo(taken.position(), master);
        if (master.position() != taken.position())
        {
            return;
        }
        final Engine replayed = comparable(master);
        restored.schema1().end();
        if (restored.digest() == replayed.digest())
        {
            snapshotsRight++;
            return;
        }
        mismatches.add("the snapshot at position " + taken.position() + " differs from the state after the log: " +
            String.join("; ", restored.differencesFrom(replayed, 5)));
    }

    /** In a log of schema 1, returns a copy of the engine without the events, which that release wrote differently. */
    private static Engine comparable(final ReplayedMaster master)
    {
        if (!master.engine().schema1().isActive())
        {
            return master.engine();
        }
        final Engine copy = master.newEngine();
        master.engine().writeSnapshot(copy::restore);
        copy.finishRestore();
        copy.schema1().end();
        return copy;
    }

    ReplicaFiles files()
    {
        return files;
    }

    private SortedMap<Long, Long> hashes()
    {
        return hashes.byTerm();
    }

    /** Digest at the last common position, if the log can be replayed to there. */
    OptionalLong digest()
    {
        return digest;
    }

    /** True if the log, or a part of it, has schema 1. */
    public boolean hasSchema1()
    {
        return hasSchema1;
    }

    public boolean isCorrupt()
    {
        return !damages.isEmpty();
    }

    /** Describes the snapshots that differ from the replayed log. */
    List<String> mismatches()
    {
        return mismatches;
    }

    public List<String> lines()
    {
        final List<String> lines = new ArrayList<>();
        lines.add(String.format(Locale.ROOT, "%s: terms %s, %,d commands replayed, digest %s; %d of %d snapshots" +
            " checked against the log", files.dir(), hashes().keySet(), commands, digestText(),
            snapshotsRight, files.snapshots().size()));
        if (hashes.tornWrite() != null)
        {
            lines.add("  " + hashes.tornWrite());
        }
        damages.forEach((it) -> lines.add("  CORRUPT: " + it));
        return lines;
    }

    private String digestText()
    {
        return digest.isPresent() ? Long.toHexString(digest.getAsLong()) : "unknown";
    }

    public ObjectNode json()
    {
        final ObjectNode root = JSON.createObjectNode()
            .put("dir", files.dir().toString())
            .put("commands", commands)
            .put("digest", digestText())
            .put("snapshotsRight", snapshotsRight)
            .put("snapshots", files.snapshots().size());
        hashes().forEach((term, hash) ->
            root.withArray("terms").addObject().put("term", term).put("hash", Long.toHexString(hash)));
        damages.forEach(root.withArray("damages")::add);
        mismatches.forEach(root.withArray("misfits")::add);
        return root;
    }
}
