/** Areas and transfers for a player. The thread of {@code Client.poll} owns everything. */
package io.muster.client.area;
