/**
 * The commands on the status page of a world node, through which the admin API and the {@code muster} command reach
 * accounts and the store. They run on the threads of the page, and wait for those of the features. The caller checks
 * roles and records the audit; the page only requires its token.
 */
package io.muster.world.operator;
