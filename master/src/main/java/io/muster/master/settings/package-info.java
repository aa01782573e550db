/**
 * Transfer of limits and times from a settings file into the log, once for each cluster.
 * <p>
 * Later changes come from operators. The service's thread polls {@link io.muster.master.settings.SettingsPublisher}.
 * The threads of the status page own {@link io.muster.master.settings.SettingRequests}.
 */
package io.muster.master.settings;
