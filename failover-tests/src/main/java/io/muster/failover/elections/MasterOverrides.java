package io.muster.failover.elections;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

import java.util.LinkedHashMap;
import java.util.Map;

/** The option {@code --set} of benchmarks: settings of all replicas that differ from the defaults. */
public final class MasterOverrides
{
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
        names = "--set",
        paramLabel = "NAME=VALUE",
        description = "a setting of every replica, such as master.leaderTimeout=300ms; may be repeated")
    private Map<String, String> settings = new LinkedHashMap<>();

    /** @throws ParameterException if one is not a setting of the master. */
    public Map<String, String> settings()
    {
        for (final String name : settings.keySet())
        {
            if (!name.startsWith("master."))
            {
                throw new ParameterException(spec.commandLine(), "--set is a master's setting and its value, such as" +
                    " master.leaderTimeout=300ms, not " + name + '=' + settings.get(name));
            }
        }
        return settings;
    }
}
