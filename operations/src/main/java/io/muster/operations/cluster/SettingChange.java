package io.muster.operations.cluster;

import io.muster.codecs.OperationKind;
import io.muster.codecs.RefusalCode;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.operate.OperationRequest;
import io.muster.operations.operate.OperationTarget;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** A change of a setting of the cluster. @param before the present value. */
public record SettingChange(String name, String before, String value)
{
    /** Returns a change of an existing setting. @throws CodedException SETTING_OF_PROCESS or SETTING_UNKNOWN. */
    public static SettingChange of(final LocalCluster cluster, final String name, final String value)
    {
        return new SettingChange(name, KnownSettings.read(cluster).requireOfCluster(name).text("value"), value);
    }

    /** Returns the request for the operation. */
    public OperationRequest request(final String reason)
    {
        return OperationRequest.of(OperationKind.CHANGE_SETTING, OperationTarget.CLUSTER, reason)
            .withParameters(name + "=" + value);
    }

    /**
     * Carries out the operation.
     *
     * @return its result, a short text.
     * @throws CodedException RESULT_UNKNOWN, VALUE_REFUSED, CHANGE_REFUSED.
     */
    public String apply(final LocalCluster cluster)
    {
        final String query = encode(name) + "=" + encode(value);
        cluster.nodes(ProcessKind.MASTER).forEach((master) -> requireMemory(cluster, master, query));
        final String path = "/settings/change?" + query;
        final String reply = cluster.nodes(ProcessKind.MASTER).stream()
            .flatMap((master) -> cluster.command(master, path).stream()).findFirst().orElseThrow(() ->
                new CodedException(ErrorCode.RESULT_UNKNOWN,
                    "no master has confirmed the change; repeat it, which is harmless"));
        if (reply.startsWith("M0"))
        {
            throw new CodedException(ErrorCode.VALUE_REFUSED, reply.substring(reply.indexOf(' ') + 1));
        }
        if (!reply.equals(RefusalCode.NONE.name()))
        {
            throw new CodedException(ErrorCode.CHANGE_REFUSED, reply.equals(RefusalCode.SETTINGS_STALE.name()) ?
                "another change was applied at the same time; repeat yours" :
                name + " = " + value + " contradicts another setting");
        }
        return before + " -> " + value;
    }

    /** A master that is down checks the limits when it starts. So a limit can be raised while a master is away. */
    private static void requireMemory(final LocalCluster cluster, final LocalNode master, final String query)
    {
        final String reply = cluster.command(master, "/settings/check?" + query).orElse("");
        if (reply.startsWith(ErrorCode.SETTINGS_CONTRADICT.code()) || reply.startsWith(ErrorCode.MEMORY_SHORT.code()))
        {
            throw ErrorCode.VALUE_REFUSED.exception(
                reply.substring(reply.indexOf(' ') + 1) + " (" + master.name() + ")");
        }
    }

    private static String encode(final String text)
    {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
