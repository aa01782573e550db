package io.muster.client.profile;

import io.muster.client.call.PendingCalls;
import io.muster.codecs.FindProfileEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.NameStringEncoder;
import io.muster.codecs.ProfilesReadDecoder;
import io.muster.codecs.ReadProfilesEncoder;
import org.agrona.DirectBuffer;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The facet of public profiles. Applications use it as {@link PlayerProfiles}. */
public final class ProfileCalls implements PlayerProfiles
{
    private static final int IDS_PER_CALL = ReadProfilesEncoder.AccountsEncoder.countMaxValue();

    private final PendingCalls calls;

    public ProfileCalls(final PendingCalls calls)
    {
        this.calls = calls;
    }

    @Override
    public CompletableFuture<Map<Long, PublicProfile>> byIds(final Collection<Long> accountIds)
    {
        return readFrom(0, accountIds.stream().distinct().toList(), new LinkedHashMap<>());
    }

    private CompletableFuture<Map<Long, PublicProfile>> readFrom(
        final int start, final List<Long> accountIds, final Map<Long, PublicProfile> found)
    {
        if (start >= accountIds.size())
        {
            return CompletableFuture.completedFuture(found);
        }
        final List<Long> part = accountIds.subList(start, Math.min(start + IDS_PER_CALL, accountIds.size()));
        return calls.call(ProfilesReadDecoder.TEMPLATE_ID, (buffer, header) ->
        {
            final ReadProfilesEncoder call = new ReadProfilesEncoder().wrapAndApplyHeader(buffer, 0, header);
            final ReadProfilesEncoder.AccountsEncoder group = call.accountsCount(part.size());
            part.forEach((id) -> group.next().accountId(id));
            return call.limit();
        }).thenCompose((frame) ->
        {
            profilesOf(frame).forEach((it) -> found.put(it.accountId(), it));
            return readFrom(start + IDS_PER_CALL, accountIds, found);
        });
    }

    @Override
    public CompletableFuture<Optional<PublicProfile>> byName(final String name)
    {
        if (name.getBytes(StandardCharsets.UTF_8).length > NameStringEncoder.lengthMaxValue())
        {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return calls.call(ProfilesReadDecoder.TEMPLATE_ID,
            (buffer, header) -> new FindProfileEncoder().wrapAndApplyHeader(buffer, 0, header).name(name).limit())
            .thenApply((frame) -> profilesOf(frame).stream().findFirst());
    }

    private static List<PublicProfile> profilesOf(final DirectBuffer frame)
    {
        final List<PublicProfile> profiles = new ArrayList<>();
        new ProfilesReadDecoder().wrapAndApplyHeader(frame, 0, new MessageHeaderDecoder()).profiles()
            .forEach((it) -> profiles.add(new PublicProfile(it.accountId(), it.name(), it.createdMs())));
        return profiles;
    }
}
