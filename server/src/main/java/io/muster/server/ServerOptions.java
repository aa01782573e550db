package io.muster.server;

import io.muster.server.project.Project;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The choices of the command that starts a server.
 *
 * @param firstPort of the server's ports, unless {@code master.members} names it.
 * @param defaults  settings that replace the defaults of a server.
 * @param auditOut  receives the audit of the admin API, which the log might drop.
 * @param launcher  returns the command line of {@code muster} in a JVM with the given flags, for backups.
 */
public record ServerOptions(
    Path data, int firstPort, Project project, Map<String, String> defaults, PrintStream auditOut,
    UnaryOperator<List<String>> launcher)
{
    /**
     * Returns the arguments of {@link io.muster.node.process.NodeProcess}.
     *
     * @param config the settings file, or null. The file of the project has the settings that it lacks.
     */
    public List<String> arguments(final Path config, final Map<String, String> overrides)
    {
        final List<String> arguments = new ArrayList<>();
        Optional.ofNullable(config).ifPresent((file) -> arguments.addAll(List.of("--config", file.toString())));
        project.settingsFile().ifPresent((file) -> arguments.addAll(List.of("--base-config", file.toString())));
        overrides.forEach((name, value) -> arguments.addAll(List.of("--set", name + "=" + value)));
        return arguments;
    }
}
