/**
 * The TLS context for players' connections. The thread that watches the certificate creates it, and event loops use it.
 */
package io.muster.session.tls;
