package io.muster.console.remote;

import io.muster.console.DataFolderOption;
import picocli.CommandLine.Mixin;

import java.nio.file.Path;

/** The options that name a cluster: the one that {@code up} has started here, or the admin API of another one. */
public final class ServerOption
{
    @Mixin
    private DataFolderOption dataOption;

    @Mixin
    private ApiOption api;

    /** True if a server is given. */
    public boolean isRemote()
    {
        return api.isRemote();
    }

    /** Returns the directory of the local cluster. */
    public Path data()
    {
        return dataOption.data;
    }

    /**
     * Returns a client of the given admin API, or else of that of the local cluster.
     *
     * @throws io.muster.node.error.CodedException OPTION_INVALID, CONFIG_MISSING, NOT_UP.
     */
    public AdminClient client()
    {
        return isRemote() ? api.client() : LocalAdminApi.client(dataOption.data);
    }
}
