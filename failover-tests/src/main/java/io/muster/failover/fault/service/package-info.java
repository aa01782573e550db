/** The drill of services. The bots have a thread of their own until they are checked. */
package io.muster.failover.fault.service;
