package io.muster.deploy;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicySpec;

import java.util.List;
import java.util.Map;
import java.util.Objects;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The first packet from a pod to a port of a pod of Muster. A network plugin always lets its replies through. */
record PodTraffic(String namespace, Map<String, String> labels, PodTemplateSpec target, String protocol, int port)
{
    /** True if no policy selects the target, or a rule of such a policy allows the packet. */
    boolean passes(final List<NetworkPolicy> policies)
    {
        policies.forEach((policy) -> assertEquals(List.of("Ingress"), policy.getSpec().getPolicyTypes()));
        final List<NetworkPolicySpec> selecting = policies.stream().map(NetworkPolicy::getSpec)
            .filter((policy) -> selects(policy.getPodSelector(), target.getMetadata().getLabels())).toList();
        return selecting.isEmpty() || selecting.stream().flatMap((policy) -> policy.getIngress().stream())
            .filter((rule) -> rule.getFrom().isEmpty() || rule.getFrom().stream().anyMatch(this::isFrom))
            .anyMatch((rule) -> rule.getPorts().isEmpty() || rule.getPorts().stream().anyMatch(this::isTo));
    }

    private boolean isFrom(final NetworkPolicyPeer peer)
    {
        final boolean isInNamespace = peer.getNamespaceSelector() == null ? namespace.equals("muster") :
            selects(peer.getNamespaceSelector(), Map.of("kubernetes.io/metadata.name", namespace));
        return isInNamespace && (peer.getPodSelector() == null || selects(peer.getPodSelector(), labels));
    }

    /** The name of a port counts only if the target has a port of that name. */
    private boolean isTo(final NetworkPolicyPort open)
    {
        return protocol.equals(Objects.requireNonNullElse(open.getProtocol(), "TCP")) &&
            (open.getPort() == null || Objects.equals(open.getPort().getIntVal(), port) ||
            target.getSpec().getContainers().get(0).getPorts().stream().anyMatch((named) ->
            named.getName().equals(open.getPort().getStrVal()) && named.getContainerPort() == port));
    }

    private static boolean selects(final LabelSelector selector, final Map<String, String> labels)
    {
        selector.getMatchExpressions().forEach((expression) -> assertEquals("In", expression.getOperator()));
        return labels.entrySet().containsAll(selector.getMatchLabels().entrySet()) && selector.getMatchExpressions()
            .stream().allMatch((expression) -> expression.getValues().contains(labels.get(expression.getKey())));
    }
}
