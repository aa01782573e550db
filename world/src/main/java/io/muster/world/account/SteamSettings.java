package io.muster.world.account;

import io.muster.node.settings.Settings;
import io.muster.node.text.WebUrls;

/** The settings of logins with Steam tickets, which are off without an app id. */
final class SteamSettings
{
    final int appId;
    final String identity;
    final String keyFile;
    final String url;

    SteamSettings(final Settings settings)
    {
        appId = settings.count("accounts.steam.appId", 0, 0, Integer.MAX_VALUE,
            "the game's app id on Steam; 0 for no logins with Steam");
        identity = settings.text("accounts.steam.identity", "", "the text that the game gives GetAuthTicketForWebApi");
        keyFile = settings.file("accounts.steam.keyFile", "", "file with the publisher's key for Steam's web API");
        url = settings.text("accounts.steam.url", "https://partner.steam-api.com", "address of Steam's web API");
        settings.require(appId == 0 || !identity.isEmpty() && !keyFile.isEmpty(),
            "accounts.steam.appId needs accounts.steam.identity and accounts.steam.keyFile");
        settings.warnOfUnused("accounts.steam.appId", appId != 0, "accounts.steam.identity", "accounts.steam.keyFile");
        final String fault = WebUrls.secureFaultOf(url);
        settings.require(fault.isEmpty(), "accounts.steam.url " + fault);
    }
}
