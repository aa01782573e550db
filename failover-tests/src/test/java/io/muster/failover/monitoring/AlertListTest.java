package io.muster.failover.monitoring;

import io.muster.node.alert.AlertKind;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Keeps the rules of Prometheus and the runbooks together with the alerts of {@code status} and the web console. */
class AlertListTest
{
    @Test
    void shouldHaveARuleAndARunbookForEachAlertAndAReasonForEachRuleThatOnlyPrometheusHas() throws IOException
    {
        final String page = Files.readString(MonitoringFiles.PAGE);
        final Set<String> rules = matches("- alert: (\\w+)", MonitoringFiles.rules());
        final Stream<String> kinds = Stream.of(AlertKind.values()).map((kind) -> kind.rule);
        final Set<String> ofPrometheus = matches("(?m)^\\| `(\\w+)` \\| \\w.{20,} \\|$",
            page.substring(page.indexOf("Only Prometheus has")).split("\n\n")[1]);

        assertEquals(rules, matches("(?m)^### (\\w+)$", page));
        assertEquals(List.copyOf(rules), Stream.concat(kinds, ofPrometheus.stream()).sorted().toList());
    }

    @Test
    void shouldFireTheRuleOfEachAlertThatANodeReports() throws IOException
    {
        final List<String> rules = List.of(MonitoringFiles.rules().split("- alert: "));

        Stream.of(AlertKind.values()).filter(AlertKind::isReported).forEach((kind) -> assertTrue(
            rules.stream().anyMatch((rule) -> rule.startsWith(kind.rule + "\n") &&
            rule.contains("muster_alert{alert=\"" + kind.rule + "\"} == 1") &&
            rule.contains(kind.isCritical ? "severity: page" : "severity: ticket")), kind.rule));
    }

    private static Set<String> matches(final String pattern, final String text)
    {
        return Pattern.compile(pattern).matcher(text).results().map((match) -> match.group(1))
            .collect(Collectors.toCollection(TreeSet::new));
    }
}
