package io.muster.world.profile;

import io.muster.codecs.FindProfileDecoder;
import io.muster.codecs.ProfilesReadEncoder;
import io.muster.codecs.ReadProfilesDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.world.link.Caller;
import io.muster.world.link.Outbox;
import io.muster.world.link.ReadRefusal;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Handles the calls with which players read public profiles. A visitor may call too. */
public final class ProfileCalls
{
    private final Profiles profiles;
    private final Outbox outbox;

    public ProfileCalls(final Profiles profiles, final Outbox outbox)
    {
        this.profiles = profiles;
        this.outbox = outbox;
    }

    public void on(final Caller caller, final ReadProfilesDecoder call)
    {
        final List<Long> accountIds = new ArrayList<>();
        call.accounts().forEach((it) -> accountIds.add(it.accountId()));
        reply(caller, profiles.byIds(accountIds).thenApply(Map::values));
    }

    public void on(final Caller caller, final FindProfileDecoder call)
    {
        reply(caller, profiles.byName(call.name()).thenApply((found) -> found.stream().toList()));
    }

    private void reply(final Caller caller, final CompletableFuture<Collection<Profile>> result)
    {
        result.whenComplete((found, error) ->
        {
            if (error != null)
            {
                outbox.refuse(caller, ReadRefusal.codeOf(error, RefusalCode.ACCOUNTS_AWAY));
                return;
            }
            outbox.reply(caller, (buffer, header) ->
            {
                final ProfilesReadEncoder reply =
                    new ProfilesReadEncoder().wrapAndApplyHeader(buffer, 0, header).callId(caller.callId());
                final ProfilesReadEncoder.ProfilesEncoder group = reply.profilesCount(found.size());
                found.forEach((it) -> group.next().accountId(it.accountId()).createdMs(it.createdMs()).name(it.name()));
                return reply.limit();
            });
        });
    }
}
