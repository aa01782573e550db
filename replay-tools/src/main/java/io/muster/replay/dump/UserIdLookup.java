package io.muster.replay.dump;

import io.muster.codecs.UserEnterDecoder;
import io.muster.master.recording.ReplicaFiles;
import io.muster.replay.log.LogEntryKind;
import io.muster.replay.state.ReplayedMaster;
import io.muster.replay.text.BatchedMessages;

import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/** Finds the ids of users by name: most messages carry only an id, and only the engine knows which one a name had. */
public final class UserIdLookup
{
    private UserIdLookup()
    {
    }

    /** Returns every id that the name had in the log; more than one if the name was given up and taken again. */
    public static Set<Long> named(final String name, final ReplicaFiles files)
    {
        final Set<Long> ids = new TreeSet<>();
        final BatchedMessages batch = new BatchedMessages();
        try (ReplayedMaster master =
            new ReplayedMaster(files, UnaryOperator.identity()).salvage())
        {
            addIds(name, master, ids);
            while (master.step())
            {
                boolean hasEntered = false;
                if (master.entry().kind() == LogEntryKind.BATCH && batch.wrapCommands(
                    master.entry().buffer(), master.entry().offset(), master.entry().length()))
                {
                    while (!hasEntered && batch.next())
                    {
                        hasEntered = batch.templateId() == UserEnterDecoder.TEMPLATE_ID;
                    }
                }
                if (hasEntered)
                {
                    addIds(name, master, ids);
                }
            }
        }
        return ids;
    }

    private static void addIds(final String name, final ReplayedMaster master, final Set<Long> ids)
    {
        master.records().user(name)
            .ifPresent((user) -> ids.add(user.path("id").asLong()));
    }
}
