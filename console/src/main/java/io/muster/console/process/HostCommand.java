package io.muster.console.process;

import io.muster.console.command.MusterCommand;
import io.muster.operations.host.HostAgent;
import io.muster.operations.host.HostSettings;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.nio.file.Path;

/** Runs a host agent in the foreground, as in production. */
@Command(
    name = "host",
    header = "Start and restart the nodes of a machine.",
    description = {
        "The file lists the processes and their commands. `restart`, `roll` and other commands ask this agent to stop" +
            " and start them. The processes continue when the agent stops. `muster up` starts an agent itself."
    },
    footer = "  ./muster host --config /etc/muster/host.json")
public final class HostCommand implements MusterCommand
{
    @Option(names = "--config", paramLabel = "FILE", required = true, description = "processes, in JSON")
    private Path config;

    @Override
    public Integer call()
    {
        new HostAgent(HostSettings.read(config)).run();
        return 0;
    }
}
