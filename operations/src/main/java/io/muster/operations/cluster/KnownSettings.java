package io.muster.operations.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.settings.SpellingSuggestion;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ServerPlan;

import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The settings that the running processes of a cluster report. */
public final class KnownSettings
{
    /** The source of settings that are state of the log. */
    private static final String OF_CLUSTER = "cluster";
    private static final String DEFAULT = "default";

    private final List<KnownSetting> settings = new ArrayList<>();

    /**
     * A setting of one process, or of the whole cluster.
     *
     * @param node null for a setting of the cluster.
     */
    record KnownSetting(LocalNode node, String name, JsonNode description)
    {
        boolean isOfCluster()
        {
            return node == null;
        }

        boolean isDefault()
        {
            return text("source").equals(DEFAULT);
        }

        String text(final String field)
        {
            return description.path(field).asText();
        }

        private ObjectNode row()
        {
            return JsonNodeFactory.instance.objectNode()
                .put("of", isOfCluster() ? "cluster" : node.name())
                .put("name", name)
                .put("value", text("value"))
                .put("range", text("range"))
                .put("source", isOfCluster() ? "log" : text("source"))
                .put("purpose", text("sentence"));
        }
    }

    private KnownSettings()
    {
    }

    /** Reads the settings of all processes that reply. @throws CodedException REPLICAS_UNREACHABLE if none does. */
    public static KnownSettings read(final LocalCluster cluster)
    {
        final KnownSettings known = new KnownSettings();
        for (final LocalNode node : cluster.nodes())
        {
            final Optional<JsonNode> page = cluster.page(node, "/settings");
            page.ifPresent((settings) -> settings.forEach((setting) -> known.add(node, setting)));
        }
        if (known.settings.isEmpty())
        {
            throw new CodedException(ErrorCode.REPLICAS_UNREACHABLE, "no master replies");
        }
        return known;
    }

    private void add(final LocalNode node, final JsonNode setting)
    {
        final String name = setting.path("name").asText();
        final boolean isOfCluster = setting.path("source").asText().equals(OF_CLUSTER);
        if (!isOfCluster)
        {
            settings.add(new KnownSetting(node, name, setting));
        }
        else if (ofCluster(name).isEmpty())
        {
            settings.add(new KnownSetting(null, name, setting));
        }
    }

    /**
     * Returns the settings of the cluster, then those of each process.
     *
     * @param isAll also settings of processes that have their default value.
     */
    public List<ObjectNode> rows(final boolean isAll)
    {
        return Stream.concat(settings.stream().filter(KnownSetting::isOfCluster),
            settings.stream().filter((setting) -> !setting.isOfCluster() && (isAll || !setting.isDefault())))
            .map(KnownSetting::row).toList();
    }

    private Optional<KnownSetting> ofCluster(final String name)
    {
        return settings.stream().filter((setting) -> setting.isOfCluster() && setting.name().equals(name)).findFirst();
    }

    /**
     * Returns a setting of the cluster.
     *
     * @throws CodedException SETTING_OF_PROCESS with the files to change, or SETTING_UNKNOWN with the nearest name.
     */
    KnownSetting requireOfCluster(final String name)
    {
        return ofCluster(name).orElseThrow(() ->
        {
            final List<KnownSetting> ofProcesses =
                settings.stream().filter((setting) -> setting.name().equals(name)).toList();
            return ofProcesses.isEmpty() ? unknown(name) : ofProcesses(name, ofProcesses);
        });
    }

    private static CodedException ofProcesses(final String name, final List<KnownSetting> settings)
    {
        final String files = settings.stream().map((setting) -> setting.node().spec())
            .map((node) -> node.config() == null || Files.exists(ServerPlan.lockFile(node.log().getParent())) ?
            "its settings file" : node.config().toString()).distinct()
            .collect(Collectors.joining(", "));
        return new CodedException(ErrorCode.SETTING_OF_PROCESS, name + " is a setting of each process. Change it in " +
            files + ", then restart " +
            settings.stream().map((setting) -> setting.node().name()).collect(Collectors.joining(", ")));
    }

    private CodedException unknown(final String name)
    {
        final String nearest = SpellingSuggestion.find(
            name, settings.stream().map(KnownSetting::name).collect(Collectors.toCollection(TreeSet::new)));
        return new CodedException(ErrorCode.SETTING_UNKNOWN, "there is no setting " + name +
            (nearest == null ? "; ./muster settings list --all lists them" : "; did you mean " + nearest + "?"));
    }
}
