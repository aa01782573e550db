package io.muster.console;

import picocli.CommandLine.Option;

import java.nio.file.Path;

/** The option {@code --data}, shared by all commands that use the cluster of {@code up}. */
public final class DataFolderOption
{
    @Option(
        names = "--data",
        paramLabel = "DIRECTORY",
        defaultValue = "data",
        description = "directory of the cluster's data (default: ./${DEFAULT-VALUE})")
    public Path data;
}
