package io.muster.game.host;

import io.muster.codecs.DefineLeaderboardDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.game.Leaderboard;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class LeaderboardDeclarationsTest implements MasterPort
{
    private final List<String> sent = new ArrayList<>();

    @Test
    void shouldDeclareALeaderboardOnceInItsPlainForm()
    {
        final LeaderboardDeclarations declarations = new LeaderboardDeclarations(List.of(
            Leaderboard.sum("wins").withSeasons("@daily", "utc").withRewards("1:coins=1_000, skin:red=1")));
        declarations.onSlotsChanged();
        declarations.sendPending(this);
        declarations.sendPending(this);

        assertEquals(List.of("daily UTC 1:coins=1000,skin:red=1"), sent);
    }

    @Override
    public boolean send(final DirectBuffer buffer, final int offset, final int length)
    {
        final DefineLeaderboardDecoder command =
            new DefineLeaderboardDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());

        return sent.add(command.schedule() + " " + command.zone() + " " + command.rewards());
    }

    @Override
    public int poll(final long nowNs)
    {
        return 0;
    }

    @Override
    public void close()
    {
    }
}
