package io.muster.console.remote;

import io.muster.console.cluster.ClusterOption;
import io.muster.console.command.MusterCommand;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.ClusterCall;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Revokes the keys with which users resume their sessions. */
@Command(
    name = "revoke",
    header = "Make the keys of one user or of all users invalid.",
    description = {
        "A key proves the identity of a user, and expires after session.keyLifetime. Revoke it if it was stolen." +
            " The user is disconnected, which also disconnects a thief. Its own client logs in again by itself, with" +
            " its name and clientId, and keeps its seat.",
        "",
        "The clientId of a guest opens its user too. If it was stolen, use --client-id: then nobody can log in as" +
            " this user again. Its seat is lost, and its name is free after master.grace.",
        "",
        "With --all everybody stays connected, and clients log in again when they lose their connection."
    },
    footer = {
        "  ./muster users revoke ada",
        "  ./muster users revoke ada --client-id",
        "  ./muster users revoke --all"
    })
public final class RevokeKeysCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOption options;

    @Parameters(index = "0", arity = "0..1", paramLabel = "NAME", description = "name or id of the user")
    private String name;

    @Option(names = "--all", description = "the keys of all users")
    private boolean isAll;

    @Option(names = "--client-id", description = "the clientId of the user too")
    private boolean isClientId;

    @Override
    public Integer call()
    {
        if (isAll == (name != null))
        {
            throw new ParameterException(spec.commandLine(), "give either the name of a user or --all");
        }
        if (isAll && isClientId)
        {
            throw new ParameterException(spec.commandLine(), "--client-id needs the name of a user");
        }
        final Cluster cluster = options.cluster();
        cluster.call(isAll ? ClusterCall.REVOKE_ALL_KEYS : ClusterCall.REVOKE_KEYS,
            isAll ? Cluster.arguments() : Cluster.arguments().put("user", name).put("clientId", isClientId));
        spec.commandLine().getOut().println(isAll ? "The keys of all users are revoked." :
            "The keys " + (isClientId ? "and the clientId " : "") + "of " + name +
            " are revoked, and it was disconnected.");
        return 0;
    }
}
