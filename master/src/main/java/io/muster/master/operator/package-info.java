/**
 * Commands of operators, which change the state of the master outside of the links of nodes.
 * <pre>
 *   POST /revoke-keys ──► OperatorCommands ──► LogClient ══► log ══► engine ──► OperatorReplySender ══► LogClient
 * </pre>
 * The threads of the status page own {@link io.muster.master.operator.OperatorCommands}, and the service's thread owns
 * {@link io.muster.master.operator.OperatorReplySender}.
 */
package io.muster.master.operator;
