/** Tokens, their roles, and the check of each request. Any thread may use these classes. */
package io.muster.admin.access;
