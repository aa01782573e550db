package io.muster.operations.join;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;

import java.util.Map;

/**
 * The sealed reply to a machine that may join.
 *
 * @param cluster  the id of the cluster's history.
 * @param number   in the names and the ids of the machine's nodes.
 * @param settings values by name, with {@code master.members} and {@code node.region}.
 * @param secrets  the text of each file, by the setting that names the file.
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record JoinGrant(String cluster, int number, Map<String, String> settings, Map<String, String> secrets)
{
    /** Leaves out the secrets. */
    @Override
    public String toString()
    {
        return "JoinGrant " + number;
    }
}
