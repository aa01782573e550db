/**
 * The systems beyond the cluster that services reach: the operator's file with their secrets, and requests to its
 * hosts. Each host has threads of its own. No secret leaves this package, except to its host.
 */
package io.muster.world.outside;
