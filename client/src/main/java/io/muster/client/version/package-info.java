/**
 * The facet of versions. It sends AnnounceTypes and ReadVersionFile, and receives their replies. It never repeats a
 * request for a seat. The thread that polls the client calls everything.
 */
package io.muster.client.version;
