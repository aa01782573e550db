package io.muster.console.remote;

import io.muster.node.error.ErrorCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.nio.file.Path;

/** The options that name the admin API of a cluster elsewhere. */
public final class ApiOption
{
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(names = "--server", paramLabel = "URL",
        description = "admin API of a cluster elsewhere, such as https://admin:20090")
    private String server;

    @Option(names = "--token-file", paramLabel = "FILE", description = "contains the token for --server")
    private Path tokenFile;

    @Option(names = "--ca-file", paramLabel = "FILE",
        description = "PEM certificates of a private authority, for --server")
    private Path caFile;

    private AdminClient remote;

    /** True if a server is given. */
    public boolean isRemote()
    {
        return server != null;
    }

    /**
     * Returns a client of the given server.
     *
     * @throws io.muster.node.error.CodedException OPTION_INVALID, CONFIG_MISSING.
     */
    public AdminClient client()
    {
        if (tokenFile == null)
        {
            throw ErrorCode.OPTION_INVALID.exception("--server needs --token-file");
        }
        if (remote == null)
        {
            remote = new AdminClient(server, tokenFile, caFile);
        }
        return remote;
    }

    /** Returns the operations of the given server. */
    public RemoteOperations operations()
    {
        return new RemoteOperations(client());
    }

    /**
     * Refuses options that the admin API does not have, since ignoring one would do something else than requested.
     *
     * @throws io.muster.node.error.CodedException OPTION_INVALID if one of them is given together with a server.
     */
    public void refuse(final String... options)
    {
        for (final String option : options)
        {
            if (isRemote() && spec.commandLine().getParseResult().hasMatchedOption(option))
            {
                throw ErrorCode.OPTION_INVALID.exception(option + " is not possible with --server");
            }
        }
    }
}
