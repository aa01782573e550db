/** The files of the web console. The thread of the event loop serves them. */
package io.muster.admin.web;
