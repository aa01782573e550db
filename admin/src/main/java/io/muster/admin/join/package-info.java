/**
 * Admits machines as front nodes: keeps the tokens, checks the cluster, and collects its secrets and settings. The
 * worker threads of the API call these classes. No token is ever written to a disk or a log.
 */
package io.muster.admin.join;
