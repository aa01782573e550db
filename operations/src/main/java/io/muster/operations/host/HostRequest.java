package io.muster.operations.host;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * A request to a host agent.
 *
 * @param action  start, stop, restart or kill.
 * @param process name, as in the agent's settings file.
 * @param build   name of a build, {@value #DEFAULT_BUILD} for the command of the settings file, or null for the same.
 * @param by      who requests it.
 * @param reason  may be empty.
 */
public record HostRequest(String action, String process, String build, String by, String reason)
{
    /** The name of the build that runs without a request for another one. */
    public static final String DEFAULT_BUILD = "default";

    private static final int TEXT_MAX = 160;

    static HostRequest of(final String action, final Map<String, String> parameters)
    {
        return new HostRequest(action, text(parameters, "process"),
            parameters.containsKey("build") ? text(parameters, "build") : null, text(parameters, "by"),
            text(parameters, "reason"));
    }

    /** Returns a parameter without control characters, so that it cannot add lines to a file. */
    private static String text(final Map<String, String> parameters, final String name)
    {
        final String text = parameters.getOrDefault(name, "").replaceAll("\\p{Cntrl}", " ");
        return text.substring(0, Math.min(TEXT_MAX, text.length()));
    }

    /** Returns the path and parameters of the HTTP request. */
    String path()
    {
        return "/" + action + "?process=" + encode(process) + (build == null ? "" : "&build=" + encode(build)) +
            "&by=" + encode(by) + "&reason=" + encode(reason);
    }

    private static String encode(final String text)
    {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
