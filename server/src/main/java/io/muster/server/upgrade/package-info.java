/**
 * The end of an upgrade on a server: it counts the healthy time of the new release, and then finalizes or raises an
 * alert. The thread {@code upgrade} makes the checks. This package never raises the feature level without a backup.
 */
package io.muster.server.upgrade;
