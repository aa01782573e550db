package io.muster.operations.join;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;

/**
 * The sealed request of a machine.
 *
 * @param cluster         the id of the cluster that the machine has joined before; empty for a new machine.
 * @param number          that the machine has, or that of the lost machine which it replaces; 0 for a new number.
 * @param certificateName the name for which the machine needs the players' certificate; empty if it needs none.
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record JoinRequest(String cluster, int number, String certificateName)
{
}
