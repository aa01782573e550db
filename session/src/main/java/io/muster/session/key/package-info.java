/**
 * Keys that prove the identity of a user. A session node signs them, and every session node can check them offline.
 * <p>
 * Neither receives nor sends messages. {@link io.muster.session.key.UserKeys} belongs to the session agent's thread;
 * time is a parameter. Never reveals a secret, and never starts without one.
 */
package io.muster.session.key;
