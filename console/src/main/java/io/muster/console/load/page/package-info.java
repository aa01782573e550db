/**
 * The report of load tests as one HTML file. Charts are SVG, so the page can be read where scripts are blocked.
 * <p>
 * Owned by the thread of the command.
 */
package io.muster.console.load.page;
