package io.muster.deploy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.scheduling.v1.PriorityClass;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Objects of Kubernetes, read into the classes of its API. An unknown kind, version or field is an error. */
final class Manifests
{
    private static final List<Class<? extends HasMetadata>> TYPES = List.of(Namespace.class, ConfigMap.class,
        PriorityClass.class, Service.class, StatefulSet.class, PodDisruptionBudget.class, NetworkPolicy.class,
        CronJob.class, PersistentVolumeClaim.class);
    private static final ObjectMapper MAPPER = JsonMapper.builder().annotationIntrospector(new KnownFieldsOnly())
        .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();

    private final List<HasMetadata> objects = new ArrayList<>();

    /** Hides the setter by which the classes would accept any field. */
    private static final class KnownFieldsOnly extends JacksonAnnotationIntrospector
    {
        private static final long serialVersionUID = 1;

        @Override
        public Boolean hasAnySetter(final MapperConfig<?> config, final Annotated member)
        {
            return false;
        }
    }

    Manifests(final String yaml)
    {
        for (final Object document : new Yaml().loadAll(yaml))
        {
            final Map<?, ?> fields = (Map<?, ?>)document;
            objects.add(MAPPER.convertValue(document, TYPES.stream()
                .filter((type) -> HasMetadata.getKind(type).equals(fields.get("kind")))
                .filter((type) -> HasMetadata.getApiVersion(type).equals(fields.get("apiVersion")))
                .findFirst().orElseThrow(() -> new IllegalArgumentException("unknown kind or version: " + fields))));
        }
    }

    <T extends HasMetadata> T get(final Class<T> type, final String name)
    {
        return all(type).stream().filter((object) -> object.getMetadata().getName().equals(name))
            .findFirst().orElseThrow(() -> new AssertionError("no " + type.getSimpleName() + " " + name));
    }

    <T extends HasMetadata> List<T> all(final Class<T> type)
    {
        return objects.stream().filter(type::isInstance).map(type::cast).toList();
    }
}
