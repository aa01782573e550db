package io.muster.console.command;

import picocli.CommandLine.Option;

import java.nio.file.Path;

/** The option {@code --data}, the directory of the cluster of {@code up}. */
public final class DataFolderOption
{
    @Option(
        names = "--data",
        paramLabel = "DIRECTORY",
        defaultValue = "data",
        description = "directory of the cluster's data (default: ./${DEFAULT-VALUE})")
    public Path data;
}
