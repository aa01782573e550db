package io.muster.game.engine;

import io.muster.game.GameType;
import io.muster.node.error.ErrorCode;
import io.muster.node.settings.NodeSettings;
import io.muster.node.settings.Settings;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The operator's settings for engine servers.
 *
 * @param isAllowed false if the node refuses a version with engine servers.
 * @param ports     for players; empty on a node that runs no engine server.
 * @param host      that players get; may be empty until {@link #orHost}.
 * @param isTrusted true if servers run without isolation.
 * @param secrets   files of the node.
 */
public record EngineHosting(boolean isAllowed, List<Integer> ports, String host, boolean isTrusted, List<Path> secrets)
{
    public static final String PORTS = "game.enginePorts";
    public static final String HOST = "game.playerHost";
    public static final String TRUSTED = "game.enginesTrusted";
    public static final EngineHosting OFF = new EngineHosting(false, List.of(), "", false, List.of());

    private static final int PORT_MAX = 65_535;

    public static EngineHosting of(final Settings settings, final NodeSettings node)
    {
        final String range = settings.text(PORTS, "", "ports for engine servers, such as 27000-27099, which allow " +
            "the commands of engine-servers/; none: only other nodes run these; empty: such a version is refused");
        final String host = settings.text(HOST, "", "host name or address at which players reach engine servers; " +
            "empty: that of the session node in the process, or node.host");
        final Matcher ends = Pattern.compile("(\\d{1,5})(?:\\s*[-\u2013]\\s*(\\d{1,5}))?").matcher(range.strip());
        final int first = ends.matches() ? Integer.parseInt(ends.group(1)) : 0;
        final int last = first == 0 || ends.group(2) == null ? first : Integer.parseInt(ends.group(2));
        final boolean isRange = first > 0 && first <= last && last <= PORT_MAX;
        settings.require(isRange || range.isEmpty() || range.equals("none"),
            PORTS + " is a range of ports such as 27000-27099, or none");
        settings.require(host.matches("[\\w.-]{0,253}|[0-9a-fA-F]*:[0-9a-fA-F.]*:[0-9a-fA-F:.]*"),
            HOST + " is a host name or an address, without scheme, port and brackets");
        return new EngineHosting(!range.isEmpty(),
            isRange ? IntStream.rangeClosed(first, last).boxed().toList() : List.of(), host,
            settings.flag(TRUSTED, false, "run engine servers without isolation, so that they can read all secrets"),
            Stream.concat(Stream.ofNullable(node.clusterKeyFile),
            Stream.of(node.status.tokenFile()).filter((it) -> !it.isEmpty()).map(Path::of)).toList());
    }

    /** True if this machine can isolate engine servers. */
    public static boolean canIsolate()
    {
        return Landlock.isAvailable();
    }

    /** Returns these settings with a host, unless they have one. */
    public EngineHosting orHost(final String defaultHost)
    {
        return host.isEmpty() ? new EngineHosting(isAllowed, ports, defaultHost, isTrusted, secrets) : this;
    }

    /** @throws CodedException GAME_JAR_UNUSABLE unless the operator allows the games. */
    public void check(final List<GameType> types)
    {
        for (final GameType type : types)
        {
            if (type instanceof EngineType && !isAllowed)
            {
                throw ErrorCode.GAME_JAR_UNUSABLE.exception(type.name() + " is an engine server; allow its command " +
                    "on the game nodes with a setting such as " + PORTS + "=27000-27099");
            }
            if (type instanceof EngineType && !ports.isEmpty() && !isTrusted && !canIsolate())
            {
                throw ErrorCode.GAME_JAR_UNUSABLE.exception(type.name() + " is an engine server, which this machine " +
                    "cannot isolate; use Linux 6.2 or later with Landlock, or set " + TRUSTED + "=true");
            }
            if (type instanceof EngineType engine && !ports.isEmpty() && engine.file.portCount() > ports.size())
            {
                throw ErrorCode.GAME_JAR_UNUSABLE.exception(type.name() + " needs more ports than " + PORTS + " has");
            }
        }
    }
}
