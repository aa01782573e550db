package io.muster.console.world;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.command.MusterCommand;
import io.muster.console.operate.OperationIdConverter;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.operate.Operation;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.util.Optional;

/** Adds a shard to the store. */
@Command(
    name = "add-shard",
    header = "Add a database to the store, and move a share of the accounts to it.",
    description = "Players keep playing. A shard cannot be removed again.",
    footer = {
        "  ./muster store add-shard",
        "  ./muster store add-shard 'postgresql://db-2:5432/muster?user=muster'",
        "  ./muster store add-shard --resume op-12"
    })
final class AddShardCommand implements MusterCommand
{
    @Mixin
    private WorldOptions options;

    @Mixin
    private ReasonOption reason;

    @Parameters(paramLabel = "URL", arity = "0..1", description = "an empty database, as in store.url, without a" +
        " password (default with SQLite: the next file beside the first)")
    private String url;

    @Option(names = "--resume", paramLabel = "OP", converter = OperationIdConverter.class,
        description = "continue an addition that is paused, has failed or was cancelled")
    private Long resumedId;

    @Option(names = {"-y", "--yes"}, description = "do not ask for a confirmation")
    private boolean isConfirmed;

    @Override
    public Integer call()
    {
        final ObjectNode arguments = reason.addTo(Cluster.arguments());
        Optional.ofNullable(url).ifPresent((given) -> arguments.put("url", given));
        Optional.ofNullable(resumedId).ifPresent((id) -> arguments.put("resume", id));
        if (options.confirm(isConfirmed || resumedId != null, "Add a shard? It cannot be removed again."))
        {
            final Operation ended = options.addShard(arguments);
            options.print(ended.row(), (row, out) -> out.println("Done: " + ended.text("phase") + " (" + ended + ")."));
        }
        return 0;
    }
}
