/** Calls of services, and the notices that services send. Owned by the thread that polls the client. */
package io.muster.client.service;
