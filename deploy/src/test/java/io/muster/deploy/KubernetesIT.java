package io.muster.deploy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PodAffinityTerm;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.muster.node.settings.MasterMembers;
import io.muster.node.settings.MasterMembers.ReplicaPort;
import io.muster.operations.local.ProcessKind;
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
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Checks the output of kustomize without a cluster. */
@Tag("packages")
@Tag("clusterless")
class KubernetesIT
{
    private static final String POD_ADDRESS = "10.1.2.3";
    private static final int ANY_PORT = 41_234;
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
        final Exception refusal = assertThrows(Exception.class, () -> new Manifests(yaml.replace(word, word + "x")));

        assertTrue(refusal.getMessage().contains(word + "x"), refusal::getMessage);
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
        checkMemory(process, pod);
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

    private static void checkMemory(final PackagedProcess process, final PodSpec pod) throws IOException
    {
        process.checkMemory(
            pod.getContainers().get(0).getResources().getLimits().get("memory").getNumericalAmount().longValue(),
            pod.getVolumes().stream().filter((volume) -> volume.getName().equals("shm"))
                .mapToLong((volume) -> volume.getEmptyDir().getSizeLimit().getNumericalAmount().longValue()).sum());
    }

    @Test
    void shouldGiveTheBackupTheSecretsAndTheMemoryOfAMaster() throws IOException
    {
        final PodSpec pod = podOf("backup").getSpec();
        final PodSpec master = podOf("master").getSpec();

        backup().checkInImage();
        checkMemory(processOf("master"), pod);
        assertEquals(volumeAt(master, "/etc/muster/secrets"), volumeAt(pod, "/etc/muster/secrets"));
        assertEquals(volumeAt(master, "/dev/shm"), volumeAt(pod, "/dev/shm"));
        assertEquals(master.getSecurityContext(), pod.getSecurityContext());
        assertEquals(master.getContainers().get(0).getEnvFrom(), pod.getContainers().get(0).getEnvFrom());
        assertEquals(master.getContainers().get(0).getImage(), pod.getContainers().get(0).getImage());
    }

    @Test
    void shouldBackUpTheVolumeOfTheWorldNodeOntoAVolumeOfTheWebConsole() throws IOException
    {
        final PodSpec pod = podOf("backup").getSpec();
        final PodSpec admin = podOf("admin").getSpec();
        final Volume backups = volumeAt(pod, backup().option("--to"));
        final String state = manifests.get(StatefulSet.class, "world").getSpec().getVolumeClaimTemplates().get(0)
            .getMetadata().getName();

        backup().checkDirectories(processOf("world"), processOf("admin"));
        assertEquals(state + "-world-0",
            volumeAt(pod, backup().option("--state")).getPersistentVolumeClaim().getClaimName());
        assertEquals(backups, volumeAt(admin, backup().option("--to")));
        assertEquals(List.of("ReadWriteOnce"), manifests.get(
            PersistentVolumeClaim.class, backups.getPersistentVolumeClaim().getClaimName()).getSpec().getAccessModes());
        for (final PodSpec sharing : List.of(pod, admin))
        {
            final PodAffinityTerm beside =
                sharing.getAffinity().getPodAffinity().getRequiredDuringSchedulingIgnoredDuringExecution().get(0);
            assertEquals("kubernetes.io/hostname", beside.getTopologyKey());
            assertEquals(
                Map.of("statefulset.kubernetes.io/pod-name", "world-0"), beside.getLabelSelector().getMatchLabels());
        }
    }

    @Test
    void shouldLetTheTrafficOfABackupThroughInBothDirections()
    {
        final MasterMembers.Member master =
            MasterMembers.parse(manifests.get(ConfigMap.class, "muster").getData().get("MUSTER_MEMBERS")).member(0);

        assertEquals(List.of(ReplicaPort.CONSENSUS, ReplicaPort.ARCHIVE),
            Stream.of(ReplicaPort.values()).filter((port) -> passes("backup", "master", "UDP", master.port(port)))
                .toList());
        assertTrue(passes("backup", "master", "TCP", master.port(ReplicaPort.STATUS)));
        assertTrue(passes("master", "backup", "UDP", ANY_PORT));
        assertFalse(passes("game", "backup", "UDP", ANY_PORT));
        assertFalse(passes("game", "master", "UDP", master.port(ReplicaPort.ARCHIVE)));
    }

    @ParameterizedTest
    @MethodSource("kinds")
    @ValueSource(strings = "admin")
    void shouldLetOnlyTheNamespaceOfPrometheusScrape(final String kind)
    {
        final int port = podOf(kind).getSpec().getContainers().get(0).getPorts().get(0).getContainerPort();
        final List<NetworkPolicy> policies = manifests.all(NetworkPolicy.class);

        assertTrue(new PodTraffic("monitoring", Map.of(), podOf(kind), "TCP", port).passes(policies));
        assertFalse(new PodTraffic("default", Map.of(), podOf(kind), "TCP", port).passes(policies));
    }

    /** Reads the file itself, so that {@link BackupIT} needs no kubectl. */
    static PackagedBackup backup() throws IOException
    {
        final Container container = new Manifests(Archive.text("kubernetes/backup.yaml")).get(CronJob.class, "backup")
            .getSpec().getJobTemplate().getSpec().getTemplate().getSpec().getContainers().get(0);
        return new PackagedBackup(
            Stream.of(container.getCommand(), container.getArgs()).flatMap(List::stream).toList());
    }

    private static boolean passes(final String from, final String to, final String protocol, final int port)
    {
        return new PodTraffic("muster", podOf(from).getMetadata().getLabels(), podOf(to), protocol, port)
            .passes(manifests.all(NetworkPolicy.class));
    }

    private static PodTemplateSpec podOf(final String role)
    {
        return role.equals("backup") ?
            manifests.get(CronJob.class, role).getSpec().getJobTemplate().getSpec().getTemplate() :
            manifests.get(StatefulSet.class, role).getSpec().getTemplate();
    }

    private static PackagedProcess processOf(final String kind) throws IOException
    {
        final Container container = podOf(kind).getSpec().getContainers().get(0);
        return PackagedProcess.of(environment(container), container.getArgs());
    }

    private static Volume volumeAt(final PodSpec pod, final String path)
    {
        final String name = pod.getContainers().get(0).getVolumeMounts().stream()
            .filter((mount) -> mount.getMountPath().equals(path)).findFirst().orElseThrow().getName();
        return pod.getVolumes().stream().filter((volume) -> volume.getName().equals(name)).findFirst().orElseThrow();
    }

    @Test
    void shouldRunOneWorldNodeWithSqliteAndAcceptADatabaseServer() throws IOException
    {
        final StatefulSet set = manifests.get(StatefulSet.class, "world");
        final Container container = set.getSpec().getTemplate().getSpec().getContainers().get(0);
        final Map<String, String> environment = environment(container);
        assertTrue(PackagedProcess.of(environment, container.getArgs()).settings().get("store.url")
            .startsWith("sqlite:"));
        assertNull(set.getSpec().getReplicas(), "a StatefulSet begins with one pod");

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
