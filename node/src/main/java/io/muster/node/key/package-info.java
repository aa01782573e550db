/**
 * Files with secrets that several processes share. {@link io.muster.node.key.KeyFileWatcher} has a thread of its own,
 * and any thread may read its secrets. Derives the certificates of TLS from the secrets. Never prints a secret.
 */
package io.muster.node.key;
