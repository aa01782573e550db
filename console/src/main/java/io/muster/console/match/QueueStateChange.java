package io.muster.console.match;

import io.muster.console.cluster.ClusterOption;
import io.muster.console.command.MusterCommand;
import io.muster.operations.cluster.Cluster;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The options and the effect of the commands that pause, resume and delete a queue. */
final class QueueStateChange
{
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Mixin
    private ClusterOption options;

    @Parameters(index = "0", paramLabel = "QUEUE", description = "1 to 12 of a-z, 0-9 and -")
    private String name;

    @Option(names = "--reason", paramLabel = "TEXT", defaultValue = "", description = "recorded with the operation")
    private String reason;

    private int apply(final String state)
    {
        spec.commandLine().getOut().println(
            options.cluster().run(Cluster.change("change-queue", name, reason).put("state", state)).text("phase"));
        return 0;
    }

    @Command(name = "pause", header = "Make no matches in a queue, and keep its tickets.",
        footer = "  ./muster queue pause arena")
    static final class PauseQueueCommand implements MusterCommand
    {
        @Mixin
        private QueueStateChange change;

        @Override
        public Integer call()
        {
            return change.apply("paused");
        }
    }

    @Command(name = "resume", header = "Make matches in a paused queue again.",
        footer = "  ./muster queue resume arena")
    static final class ResumeQueueCommand implements MusterCommand
    {
        @Mixin
        private QueueStateChange change;

        @Override
        public Integer call()
        {
            return change.apply("open");
        }
    }

    @Command(name = "delete", header = "Delete a queue, and end its tickets.", footer = "  ./muster queue delete arena")
    static final class DeleteQueueCommand implements MusterCommand
    {
        @Mixin
        private QueueStateChange change;

        @Override
        public Integer call()
        {
            return change.apply("deleted");
        }
    }
}
