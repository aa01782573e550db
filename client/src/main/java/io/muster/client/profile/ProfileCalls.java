package io.muster.client.profile;

import io.muster.client.call.PendingCalls;
import io.muster.codecs.NameStringEncoder;
import io.muster.codecs.ReadProfilesEncoder;
import io.muster.codecs.player.Messages.FindProfile;
import io.muster.codecs.player.Messages.ProfilesRead;
import io.muster.codecs.player.Messages.ReadProfiles;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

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
        final List<ReadProfiles.AccountsEntry> part = accountIds.stream().skip(start).limit(IDS_PER_CALL)
            .map((id) -> new ReadProfiles.AccountsEntry().accountId(id)).toList();
        return calls.start(new ReadProfiles().accounts(part)).thenCompose((reply) ->
        {
            profilesOf(reply).forEach((it) -> found.put(it.accountId(), it));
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
        return calls.start(new FindProfile().name(name)).thenApply((reply) -> profilesOf(reply).findFirst());
    }

    private static Stream<PublicProfile> profilesOf(final ProfilesRead reply)
    {
        return reply.profiles().stream().map((it) -> new PublicProfile(it.accountId(), it.name(), it.createdMs()));
    }
}
