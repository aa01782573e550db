/**
 * The bridge to release 022749e, whose logs, snapshots and captures have schema version 1. The engine's thread owns it.
 * <p>
 * That release had other commands for requests, numbered its events differently, and lacked some limits. {@link
 * io.muster.master.engine.schema1.Schema1Log} lets the engine reach the same users, instances and seats from such a
 * log. The digests of that release cover its events, so they cannot be reproduced and are never compared.
 */
package io.muster.master.engine.schema1;
