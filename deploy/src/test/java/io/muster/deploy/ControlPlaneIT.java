package io.muster.deploy;

import io.muster.node.Await;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Applies, scales and upgrades the manifests with the real controllers of Kubernetes. No container runs. */
@Tag("packages")
@Tag("clusterless")
class ControlPlaneIT
{
    private static final String IMAGE = "registry.example.com/muster:";

    @TempDir
    private Path folder;

    @BeforeEach
    void copyManifests() throws IOException
    {
        Assumptions.assumeTrue(
            Files.isExecutable(ControlPlane.PROGRAMS.resolve("kube-apiserver")), "Kubernetes is not installed");
        Execution.of("cp", "-R", Archive.path("kubernetes"), folder.toString()).requireSuccess();
    }

    @Test
    void shouldKeepTheScaleAndUpgradeInTheDocumentedOrder() throws IOException
    {
        final String roll = folder.resolve("kubernetes/roll").toString();
        try (ControlPlane plane = new ControlPlane(folder))
        {
            plane.start();
            apply(plane, "1");
            plane.kubectl("-n", "muster", "scale", "statefulset", "session", "game", "match", "--replicas=2")
                .requireSuccess();
            Await.until(120, () -> "eleven pods, and not only " + plane.started, () -> plane.started.size() == 11);
            plane.started.clear();

            plane.brokenImage = IMAGE + "broken";
            apply(plane, "broken");
            plane.run(Map.of("MUSTER_READY_S", "10"), roll).requireFailure(6, "master-2 is not ready");
            assertEquals(1, plane.kubectl("-n", "muster", "get", "pods", "-o", "jsonpath={..containers[*].image}")
                .requireSuccess().split("broken", -1).length - 1);

            apply(plane, "2");
            plane.run(Map.of(), roll).requireSuccess();
            plane.run(Map.of(), roll).requireSuccess();
            plane.run(Map.of(), roll, "--all", "world").requireSuccess();

            assertEquals(Stream.of("master-2", "master-1", "master-0", "world-0", "game-1", "game-0", "match-1",
                "match-0", "session-1", "session-0", "admin-0", "world-0").map((pod) -> pod + " " + IMAGE + "2")
                .toList(), plane.started);
        }
    }

    private void apply(final ControlPlane plane, final String tag) throws IOException
    {
        final Path file = folder.resolve("kubernetes/kustomization.yaml");
        Files.writeString(file, Files.readString(file).replaceFirst("newTag: \\S+", "newTag: '" + tag + "'"));
        final Execution applied = plane.kubectl("apply", "--validate=strict", "-k", file.getParent().toString());
        applied.requireSuccess();
        assertEquals("", applied.err(), "the namespace warns of a pod that is not restricted");
    }
}
