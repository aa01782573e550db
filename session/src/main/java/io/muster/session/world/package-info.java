/**
 * The session node's side of world nodes. It sends PlayerCall, Authenticate and CheckName, and receives the slot table
 * and the replies to calls. It stores no call and no credential, since players repeat their calls. Owned by the
 * session agent's thread.
 */
package io.muster.session.world;
