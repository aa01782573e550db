/**
 * The versions of the games: their states, their definitions, and the types of clients. It receives ChangeVersion from
 * operators, the reports of game nodes, and AnnounceTypes; it sends VersionListed and TypesAnnounced. It never sees the
 * files of a version, and never ends an instance. The engine's thread owns it.
 */
package io.muster.master.engine.version;
