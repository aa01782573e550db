/**
 * The list of crashed instances. It receives ReportCrash and ReportTraceLine, and sends nothing: operators read the
 * tables {@code crashes} and {@code traces} with queries. It never ends an instance. The engine's thread owns it.
 */
package io.muster.master.engine.crash;
