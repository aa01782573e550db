/**
 * The versions of the games on a session node. It receives VersionListed and ReadVersionFile, and sends players the
 * public files of a version. The session agent owns it, and another thread fetches the files. It never decides if a
 * client fits a version.
 */
package io.muster.session.version;
