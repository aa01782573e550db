package io.muster.admin.join;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.node.error.ErrorCode;
import io.muster.operations.join.JoinedDirectory;
import io.muster.operations.local.FrontProcess;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.ProcessKind;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Selects the settings that a joining machine takes from a running session node and a running game node. */
final class SharedSettings
{
    private static final Pattern SHARED =
        Pattern.compile("(" + FrontProcess.kindWords() + "|link|queries|capture)\\.\\w+|node\\.(mtu|term|log)");
    /** Addresses, files, places and threads. Only the operator may decide that a machine needs no TLS. */
    private static final Pattern OF_MACHINE = Pattern.compile("(?i).*(host|port|url|file|dir|proxies|proxyHeader)|" +
        ".*\\.(plainAllowed|jars|types|region|zone|workers|loaders|eventLoops|lag|lossPercent)");

    private SharedSettings()
    {
    }

    /** @throws io.muster.node.error.CodedException JOIN_REFUSED if no node of one of the two kinds replies. */
    static Map<String, String> read(final LocalCluster cluster)
    {
        final Map<String, String> shared = new TreeMap<>();
        for (final ProcessKind kind : List.of(ProcessKind.GAME, ProcessKind.SESSION))
        {
            shared.putAll(of(cluster.nodes(kind).stream().map((node) -> cluster.page(node, "/settings"))
                .filter((page) -> page.isPresent()).findFirst().orElseThrow(() -> ErrorCode.JOIN_REFUSED.exception(
                    "a joining machine takes the settings of a " + kind.word() + " node, but none replies;" +
                    " start one, and list it in admin.hostsFile")).orElseThrow()));
        }

        return shared;
    }

    /** Returns the shared values of a page {@code /settings}. A directory of captures only says that they are on. */
    static Map<String, String> of(final JsonNode page)
    {
        final Map<String, String> shared = new TreeMap<>();
        page.forEach((setting) ->
        {
            final String name = setting.path("name").asText();
            final String value = setting.path("value").asText();
            final boolean isShared = name.equals(JoinedDirectory.CAPTURE_DIR) ?
                !value.isEmpty() : SHARED.matcher(name).matches() && !OF_MACHINE.matcher(name).matches();
            if (isShared && !setting.path("source").asText().equals("default"))
            {
                shared.put(name, value);
            }
        });

        return shared;
    }
}
