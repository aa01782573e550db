package io.muster.console.operate.leader;

import io.muster.console.cluster.ClusterOption;
import io.muster.console.command.DurationConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options of the commands that change the leader. */
final class LeaderChangeOptions
{
    @Mixin
    ClusterOption cluster;

    @Option(names = {"-y", "--yes"}, description = "do not ask for a confirmation")
    boolean isConfirmed;

    @Option(names = "--reason", paramLabel = "TEXT", defaultValue = "",
        description = "recorded with the operation, at most 160 bytes")
    String reason;

    @Option(names = "--wait", paramLabel = "T", defaultValue = "0s", converter = DurationConverter.class,
        description = "wait up to this time, such as 10s, until the change is possible")
    long waitNs;

    @Option(names = "--timeout", paramLabel = "T", defaultValue = "5s", converter = DurationConverter.class,
        description = "give up the change after this time, from 5s (the default) to 10m")
    long timeoutNs;

    @Option(names = "--force", description = "also if another master is down; the change then takes as long as a crash")
    boolean isForced;

    @Option(names = "--confirm", paramLabel = "MASTER",
        description = "with --force: the name of the promoted or demoted one")
    String confirmed;

    @Option(names = "--dry-run", description = "only check whether the change is possible")
    boolean isDryRun;

    @Option(names = "--detach", description = "do not wait for the result; print the id of the operation")
    boolean isDetached;

    @Option(names = "--expect-leader", paramLabel = "MASTER", description = "refuse if another master leads now")
    String expectedLeader;

    @Option(names = "--expect-term", paramLabel = "N", description = "refuse if the current term is another one")
    Long expectedTerm;

    @Option(names = "--json", description = "print the result as JSON")
    boolean isJson;
}
