package io.muster.deploy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.muster.console.local.ProcessKind;
import io.muster.node.MasterMembers;
import io.muster.node.MasterMembers.ReplicaPort;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Checks the output of kustomize without a cluster. */
@Tag("packages")
class KubernetesIT
{
    private static final String POD_ADDRESS = "10.1.2.3";
    private static final Map<String, String> POD_FIELDS =
        Map.of("status.podIP", POD_ADDRESS, "metadata.labels['apps.kubernetes.io/pod-index']", "1");

    private static String yaml;
    private static Manifests manifests;

    @BeforeAll
    static void kustomize() throws IOException
    {
        Execution.assumeInstalled("kubectl");
        yaml = Execution.of("kubectl", "kustomize", Archive.path("kubernetes")).requireSuccess();
        manifests = new Manifests(yaml);
    }

    @ParameterizedTest
    @ValueSource(strings = { "periodSeconds", "sizeLimit", "policyTypes", "maxUnavailable", "policy/v1" })
    void shouldNoticeAMisspeltWord(final String word)
    {
        assertThrows(IllegalArgumentException.class, () -> new Manifests(yaml.replace(word, word + "x")));
    }

    @ParameterizedTest
    @MethodSource("kinds")
    @ValueSource(strings = "admin")
    void shouldHavePodsThatTheProgramsAccept(final String kind) throws IOException
    {
        final StatefulSet set = manifests.get(StatefulSet.class, kind);
        final PodSpec pod = set.getSpec().getTemplate().getSpec();
        final Container container = pod.getContainers().get(0);

        final PackagedProcess process = PackagedProcess.of(environment(container), container.getArgs());

        assertEquals(kind, process.kind());
        assertEquals(process.httpPort(), container.getPorts().get(0).getContainerPort());
        process.checkMemory(container.getResources().getLimits().get("memory").getNumericalAmount().longValue(),
            pod.getVolumes().stream().filter((volume) -> volume.getName().equals("shm"))
                .mapToLong((volume) -> volume.getEmptyDir().getSizeLimit().getNumericalAmount().longValue()).sum());
        process.mountedPaths().forEach((path) -> assertTrue(
            container.getVolumeMounts().stream().flatMap((mount) -> provided(set, mount)).anyMatch(path::startsWith),
            "no volume for " + path));
        if (!process.isAdmin())
        {
            process.checkStopHook(container.getLifecycle().getPreStop().getExec().getCommand(), "/opt/muster/muster",
                pod.getTerminationGracePeriodSeconds());
            assertEquals(process.isMaster() ? podName(set, 1) : POD_ADDRESS, process.settings().get("node.statusHost"));
        }
    }

    @Test
    void shouldRunOneWorldNodeWithSqliteAndAcceptADatabaseServer() throws IOException
    {
        final StatefulSet set = manifests.get(StatefulSet.class, "world");
        final Container container = set.getSpec().getTemplate().getSpec().getContainers().get(0);
        final Map<String, String> environment = environment(container);
        assertTrue(PackagedProcess.of(environment, container.getArgs()).settings().get("store.url")
            .startsWith("sqlite:"));
        assertEquals(1, set.getSpec().getReplicas());

        Pattern.compile("# (MUSTER_\\w+): (\\S+)").matcher(Archive.text("kubernetes/cluster.yaml")).results()
            .forEach((example) -> environment.put(example.group(1), example.group(2)));
        final Map<String, String> settings = PackagedProcess.of(environment, container.getArgs()).settings();

        for (final String database : List.of("store", "accounts"))
        {
            assertTrue(settings.get(database + ".url").startsWith("postgresql://"), settings::toString);
            final Path password = Path.of(settings.get(database + ".passwordFile"));
            assertTrue(container.getVolumeMounts().stream().anyMatch((it) -> password.startsWith(it.getMountPath())));
        }
    }

    private static Map<String, String> environment(final Container container)
    {
        final Map<String, String> environment = new HashMap<>();
        container.getEnvFrom().forEach((source) ->
            environment.putAll(manifests.get(ConfigMap.class, source.getConfigMapRef().getName()).getData()));
        container.getEnv().forEach((variable) ->
            environment.put(variable.getName(), POD_FIELDS.get(variable.getValueFrom().getFieldRef().getFieldPath())));
        return environment;
    }

    /** Returns the directory of a persistent volume, or the files of a secret. A TLS secret has two fixed names. */
    private static Stream<Path> provided(final StatefulSet set, final VolumeMount mount)
    {
        final Path directory = Path.of(mount.getMountPath());
        return Stream.concat(
            set.getSpec().getVolumeClaimTemplates().stream()
                .filter((claim) -> claim.getMetadata().getName().equals(mount.getName())).map((claim) -> directory),
            set.getSpec().getTemplate().getSpec().getVolumes().stream()
                .filter((volume) -> volume.getName().equals(mount.getName()) && volume.getSecret() != null)
                .map((volume) -> volume.getSecret().getItems().stream().map((item) -> item.getPath()).toList())
                .flatMap((names) -> names.isEmpty() ? Stream.of("tls.crt", "tls.key") : names.stream())
                .map(directory::resolve));
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void shouldSelectAndProbeThePodsOfEachKind(final String kind)
    {
        final StatefulSet set = manifests.get(StatefulSet.class, kind);
        final Map<String, String> labels = set.getSpec().getTemplate().getMetadata().getLabels();
        final Container container = set.getSpec().getTemplate().getSpec().getContainers().get(0);
        final String port = container.getPorts().get(0).getName();

        assertEquals(labels, set.getSpec().getSelector().getMatchLabels());
        assertEquals(labels, manifests.get(Service.class, set.getSpec().getServiceName()).getSpec().getSelector());
        assertEquals(labels, manifests.get(PodDisruptionBudget.class, kind).getSpec().getSelector().getMatchLabels());
        assertEquals(List.of(port + "/startedz", port + "/livez", port + "/readyz"),
            Stream.of(container.getStartupProbe(), container.getLivenessProbe(), container.getReadinessProbe())
                .map(Probe::getHttpGet).map((get) -> get.getPort().getStrVal() + get.getPath()).toList());
    }

    @Test
    void shouldNameEachMasterByItsPodAndOpenTwoOfItsPortsToNodes()
    {
        final StatefulSet set = manifests.get(StatefulSet.class, "master");
        final MasterMembers members =
            MasterMembers.parse(manifests.get(ConfigMap.class, "muster").getData().get("MUSTER_MEMBERS"));
        final List<Integer> open = manifests.get(NetworkPolicy.class, "masters").getSpec().getIngress().get(1)
            .getPorts().stream().map((port) -> port.getPort().getIntVal()).toList();

        assertEquals(set.getSpec().getReplicas(), members.all().size());
        assertTrue(manifests.get(Service.class, "master").getSpec().getPublishNotReadyAddresses());
        for (final MasterMembers.Member member : members.all())
        {
            assertEquals(podName(set, member.memberId()), member.host());
            assertEquals(List.of(member.port(ReplicaPort.INGRESS), member.port(ReplicaPort.QUERIES)), open);
        }
    }

    private static String podName(final StatefulSet set, final int index)
    {
        return String.join(".", set.getMetadata().getName() + "-" + index, set.getSpec().getServiceName(),
            set.getMetadata().getNamespace(), "svc.cluster.local");
    }

    static Stream<String> kinds()
    {
        return Stream.of(ProcessKind.values()).map(ProcessKind::word);
    }
}
