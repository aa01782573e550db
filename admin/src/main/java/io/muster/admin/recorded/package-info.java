/** Logs and captures on the machine of the admin API. Worker threads read them. */
package io.muster.admin.recorded;
