/**
 * The files of the versions of the games, which each replica keeps beside its log. The threads of the status page store
 * and read them, and one more thread fetches missing files and deletes unused ones. It never touches the engine.
 */
package io.muster.master.version;
