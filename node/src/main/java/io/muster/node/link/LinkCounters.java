package io.muster.node.link;

import io.muster.node.metrics.CommandCounts;
import io.muster.node.metrics.DurationHistogram;
import io.muster.node.status.Counters;
import org.agrona.concurrent.status.AtomicCounter;

/** The counters of the link. */
public final class LinkCounters
{
    final AtomicCounter commandsSent;
    final AtomicCounter commandsResent;
    final AtomicCounter batchesSent;
    final AtomicCounter heartbeatsSent;
    final AtomicCounter windowFull;
    final AtomicCounter windowBytes;
    final AtomicCounter eventsReceived;
    final AtomicCounter batchesDuplicate;
    final AtomicCounter batchesPostponed;
    final AtomicCounter batchesAfterGap;
    final AtomicCounter batchesOfOtherIncarnation;
    final AtomicCounter batchesMalformed;
    final AtomicCounter incarnations;
    final AtomicCounter refusals;
    final AtomicCounter leaderChanges;
    final AtomicCounter sessions;
    final AtomicCounter sessionsFailed;
    final AtomicCounter position;
    final AtomicCounter registered;
    final AtomicCounter featureLevel;
    final DurationHistogram latency;
    final CommandCounts commands;

    public LinkCounters(final Counters counters)
    {
        commandsSent = counters.counter("link_commands_sent_total", "commands sent to the master for the first time");
        commandsResent = counters.counter("link_commands_resent_total", "commands sent to the master again");
        batchesSent = counters.counter("link_batches_sent_total", "command batches sent, including heartbeats");
        heartbeatsSent = counters.counter("link_heartbeats_sent_total", "command batches without a command");
        windowFull = counters.counter("link_window_full_total", "commands delayed because the window was full");
        windowBytes = counters.counter("link_window_bytes", "bytes of commands that the master has not applied yet");
        eventsReceived = counters.counter("link_events_taken_total", "events received from the master");
        batchesDuplicate = counters.counter("link_event_batches_seen_total", "event batches with duplicates only");
        batchesPostponed = counters.counter("link_event_batches_postponed_total",
            "event batches dropped because the node was too busy; the master sends them again");
        batchesAfterGap = counters.counter("link_event_batches_ahead_total", "event batches dropped because of a gap");
        batchesOfOtherIncarnation = counters.counter("link_event_batches_foreign_total",
            "event batches of another incarnation");
        batchesMalformed = counters.counter("link_event_batches_malformed_total", "malformed event batches");
        incarnations = counters.counter("link_incarnations_total", "registrations started by this node");
        refusals = counters.counter("link_refusals_total", "incarnations that the master refused or declared down");
        leaderChanges = counters.counter("link_leader_changes_total", "new leaders reported by the cluster");
        sessions = counters.counter("link_sessions_total", "cluster sessions opened");
        sessionsFailed = counters.counter("link_sessions_failed_total", "cluster sessions that failed");
        position = counters.counter("link_position", "highest log position seen in events");
        featureLevel = counters.counter("link_feature_level", "feature level that the master has last announced");
        registered = counters.counter("link_registered", "1 while this node is registered");
        latency = counters.histogram("muster_control_seconds", "time from sending a command to its acknowledgement");
        commands = new CommandCounts((name) ->
            counters.sample("muster_commands_total", "commands of a registered node, by message", "command", name));
    }
}
