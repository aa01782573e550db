/** The files of a game project, and the builds of its jar and its page. One thread at a time builds a project. */
package io.muster.server.project;
