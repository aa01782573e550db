/**
 * The certificate for players' connections. Event loops read the current one; a thread of its own notices a new one.
 */
package io.muster.session.tls;
