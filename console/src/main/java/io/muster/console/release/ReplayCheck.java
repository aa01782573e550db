package io.muster.console.release;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.admin.recorded.Recordings;
import io.muster.console.cluster.ClusterOption;
import io.muster.node.Await;
import io.muster.operations.cluster.AdminClient;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.operate.Operations;
import io.muster.operations.progress.ProgressLine;
import io.muster.replay.instance.VersionCheck;
import io.muster.server.release.Release;

import java.io.PrintWriter;
import java.util.UUID;

/** Replays recorded games with a release: in this process if it has the captures, and otherwise in the admin API. */
record ReplayCheck(Release release, ClusterOption options, ProgressLine line)
{
    /** Returns the report of a {@link VersionCheck}. */
    JsonNode run(final int instancesMax)
    {
        try
        {
            return options.data().isEmpty() ? runRemotely(instancesMax) :
                new Recordings(options.requireData().toString(), "").check(release.bundle,
                options.direct().currentVersion(), instancesMax, options.direct().sampleFor(release.bundle),
                line::begin);
        }
        finally
        {
            line.clear();
        }
    }

    private JsonNode runRemotely(final int instancesMax)
    {
        final AdminClient api = options.api();
        final String path = "/v1/versions/checks/" + options.cluster().upload(release.bundle);
        JsonNode check =
            api.post(path, Cluster.arguments().put("instances", instancesMax), UUID.randomUUID().toString());
        while (check.path("state").asText().equals("running"))
        {
            line.begin(check.path("phase").asText("reading the captured games"));
            Await.delay(Operations.POLL_MS);
            check = api.get(path);
        }
        if (check.path("state").asText().equals("failed"))
        {
            final String[] error = check.path("phase").asText().split(" ", 2);
            throw AdminClient.errorOf(error[0], error[1]).orElseThrow();
        }
        return check;
    }

    static void print(final JsonNode report, final PrintWriter out)
    {
        report.path("findings").forEach((it) -> out.println("instance " + it.path("instance").asText() + " of " +
            it.path("game").asText() + ": " + it.path("text").asText()));
        report.path("notes").forEach((it) ->
            out.println("instance " + it.path("instance").asText() + ": " + it.path("note").asText()));
        report.path("skipped").forEach((it) ->
            out.println("instance " + it.path("instance").asText() + " is skipped: " + it.path("reason").asText()));
        report.path("leftOut").forEach((it) ->
            out.println("left out: " + it.path("count").asText() + ", since " + it.path("reason").asText()));
        printPart(report.path("calls"), "Replayed calls: ", ". Unchanged: ", out);
        printPart(report.path("documents"), "Sampled documents: ", ". Readable: ", out);
        out.println("Replayed games: " + report.path("checked").asInt() + ". Unchanged: " +
            report.path("same").asInt() + ". Different or throwing: " + report.path("findings").size() +
            ". Nothing was deployed.");
    }

    private static void printPart(final JsonNode part, final String checked, final String same, final PrintWriter out)
    {
        part.path("findings").forEach((it) -> out.println(it.path("text").asText() +
            (it.path("count").asInt() > 1 ? " (and " + (it.path("count").asInt() - 1) + " more)" : "")));
        if (part.has("reason"))
        {
            out.println(checked + "none, because of " + part.path("reason").asText());
        }
        else if (part.path("checked").asInt() + part.path("skipped").asInt() > 0)
        {
            out.println(checked + part.path("checked").asInt() + same + part.path("same").asInt() + ". Skipped: " +
                part.path("skipped").asInt() + ".");
        }
    }
}
