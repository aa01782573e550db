package io.muster.console;

import io.muster.codecs.RefusalCode;
import io.muster.console.command.MusterCommand;
import io.muster.console.find.Records;
import io.muster.console.find.Replicas;
import io.muster.console.find.TargetFinder;
import io.muster.console.local.BackgroundCluster;
import io.muster.console.local.LocalCluster;
import io.muster.console.local.LocalNode;
import io.muster.console.local.ProcessKind;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

import java.util.List;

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
    private static final String ALL_USERS = "all";

    @Spec
    private CommandSpec spec;

    @ParentCommand
    private UsersCommand users;

    @Mixin
    private DataFolderOption dataOption;

    @Parameters(index = "0", arity = "0..1", paramLabel = "NAME", description = "name or id of the user")
    private String name;

    @Option(names = "--all", description = "the keys of all users")
    private boolean isAll;

    @Option(names = "--client-id", description = "the clientId of the user too")
    private boolean isClientId;

    @Override
    public Integer call()
    {
        if (users.isRemote())
        {
            throw new ParameterException(spec.commandLine(), "revoke does not support --server");
        }
        if (isAll == (name != null))
        {
            throw new ParameterException(spec.commandLine(), "give either the name of a user or --all");
        }
        if (isAll && isClientId)
        {
            throw new ParameterException(spec.commandLine(), "--client-id needs the name of a user");
        }
        final LocalCluster cluster = BackgroundCluster.find(dataOption.data);
        final List<LocalNode> masters =
            cluster.nodes(ProcessKind.MASTER).stream().filter(LocalNode::isAlive).toList();
        revoke(cluster, masters, isAll ? ALL_USERS :
            String.valueOf(new TargetFinder(new Records(new Replicas(cluster, masters))).userId(name)));
        spec.commandLine().getOut().println(isAll ? "The keys of all users are revoked." :
            "The keys " + (isClientId ? "and the clientId " : "") + "of " + name +
            " are revoked, and it was disconnected.");
        return 0;
    }

    private void revoke(final LocalCluster cluster, final List<LocalNode> masters, final String user)
    {
        final String path = "/revoke-keys?user=" + user + "&clientId=" + isClientId;
        final String code = masters.stream()
            .flatMap((master) -> cluster.command(master, path).stream())
            .findFirst().orElseThrow(() -> new CodedException(ErrorCode.RESULT_UNKNOWN,
                "no master has confirmed the command; repeat it, which is harmless"));
        if (!code.equals(RefusalCode.NONE.name()))
        {
            throw new CodedException(ErrorCode.TARGET_UNKNOWN, "there is no user " + name);
        }
    }
}
