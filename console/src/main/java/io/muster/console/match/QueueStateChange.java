package io.muster.console.match;

import io.muster.codecs.QueueState;
import io.muster.console.command.MusterCommand;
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
    private MatchClusterOptions options;

    @Parameters(index = "0", paramLabel = "QUEUE", description = "1 to 12 of a-z, 0-9 and -")
    private String name;

    @Option(names = "--reason", paramLabel = "TEXT", defaultValue = "", description = "recorded with the operation")
    private String reason;

    private int apply(final QueueState state, final String sentence)
    {
        final MatchNodes nodes = options.nodes();
        nodes.queue(name);
        spec.commandLine().getOut().println(nodes.record("queue=" + name, reason, () ->
        {
            nodes.setState(name, state);
            return name + sentence;
        }));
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
            return change.apply(QueueState.PAUSED, " is paused. Its tickets wait, and can time out.");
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
            return change.apply(QueueState.OPEN, " makes matches.");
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
            return change.apply(QueueState.DELETED, " is deleted. Its tickets end with QUEUE_UNKNOWN.");
        }
    }
}
