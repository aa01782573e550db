package io.muster.client;

import io.muster.client.room.RoomQuery;
import io.muster.client.version.Outdated;
import io.muster.client.version.PlayerVersions;
import io.muster.codecs.AnnounceTypesDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.FindRoomsDecoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.ReadVersionFileDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.TicketEndedEncoder;
import io.muster.codecs.TypesAnnouncedEncoder;
import io.muster.codecs.VersionFileReadEncoder;
import io.muster.game.typed.wire.GameShape;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The announcement of types, and the files of versions. */
class PlayerVersionsTest
{
    private static final String REST = " inputs - record 0 events - record 0";
    private static final GameShape OLD = GameShape.parse("record 3 state - record 1 x - bool" + REST);
    private static final GameShape NEW = GameShape.parse("record 3 state - record 2 x - bool y - long" + REST);

    private final PlayerFixture fixture = new PlayerFixture();
    private final PlayerVersions versions = fixture.player.versions();
    private long eventSeq;
    private long source;

    @AfterEach
    void close()
    {
        fixture.close();
    }

    @Test
    void shouldAnnounceTheHashOfAVersionThatFits()
    {
        final CompletableFuture<String> version = versions.announce("tag", OLD);
        fixture.login();
        answer(OLD.hash(), "", false);
        serve("v2", "types/tag", 0, NEW.text(), NEW.text().length());
        answer(NEW.hash(), "", true);

        assertEquals("v2", fixture.resultOf(version));
        fixture.player.rooms().find(RoomQuery.of("tag").types(versions.types("tag")).limit(5), new RecordingRooms());
        assertEquals(NEW.hash(),
            fixture.received(FindRoomsDecoder.TEMPLATE_ID, new FindRoomsDecoder()::wrapAndApplyHeader).types());
    }

    @Test
    void shouldReportAVersionThatNoLongerFitsAfterARefusal()
    {
        final List<Outdated> reports = new ArrayList<>();
        versions.listen(reports::add);
        fixture.login();
        final CompletableFuture<String> version = versions.announce("tag", NEW);
        answer(NEW.hash(), "", true);
        fixture.resultOf(version);
        fixture.send((buffer, header) -> new TicketEndedEncoder().wrapAndApplyHeader(buffer, 0, header)
            .eventSeq(++eventSeq).code(RefusalCode.CLIENT_OUTDATED).text("").limit());
        answer(NEW.hash(), "", false);
        final CompletableFuture<String> again = versions.announce("tag", NEW);
        serve("v2", "types/tag", 0, OLD.text(), OLD.text().length());

        assertEquals(RefusalCode.CLIENT_OUTDATED, fixture.refusalOf(again).code());
        assertEquals(List.of(new Outdated("tag", "v2", NEW.mismatch(OLD))), reports);
    }

    @Test
    void shouldGoOnWithoutACheckUntilTheNextWelcomeIfTheTypesDoNotArrive()
    {
        fixture.login();
        final CompletableFuture<String> version = versions.announce("tag", OLD);
        answer(OLD.hash(), "", false);
        fixture.idle(7);
        answer(0, "", true);
        assertEquals("v2", fixture.resultOf(version));

        fixture.player.interrupt();
        answer(OLD.hash(), "", true);
    }

    @Test
    void shouldReadTheConfigOfTheSeatInPartsAndOnce()
    {
        fixture.login();
        final CompletableFuture<String> config = versions.config("arena", "items");
        answer(0, "v1", true);
        serve("v1", "config/items", 0, "[1,", 5);
        serve("v1", "config/items", 3, "2]", 5);
        assertEquals("[1,2]", fixture.resultOf(config));

        final CompletableFuture<String> again = versions.config("arena", "items");
        answer(0, "v1", true);
        assertEquals("[1,2]", fixture.resultOf(again));
    }

    @Test
    void shouldReadTheConfigOfServicesAgainWhenItsVersionHasChanged()
    {
        fixture.login();
        final CompletableFuture<String> first = versions.config("arena", "prices");
        answer(0, "v1", true);
        source = Keyword.of("v1");
        serve("v1", "config/prices", 0, "10", 2);
        assertEquals("10", fixture.resultOf(first));

        final CompletableFuture<String> changed = versions.config("arena", "prices");
        answer(0, "v1", true);
        source = Keyword.of("v2");
        serve("v1", "config/prices", 0, "5", 2);
        source = Keyword.of("v3");
        serve("v1", "config/prices", 1, "0", 2);
        serve("v1", "config/prices", 0, "9", 2);
        serve("v1", "config/prices", 1, "0", 2);
        assertEquals("90", fixture.resultOf(changed));

        final CompletableFuture<String> same = versions.config("arena", "prices");
        answer(0, "v1", true);
        serve("v1", "config/prices", 0, "9", 2);
        assertEquals("90", fixture.resultOf(same));
    }

    private void answer(final long types, final String seatVersion, final boolean isFitting)
    {
        final AnnounceTypesDecoder request =
            fixture.received(AnnounceTypesDecoder.TEMPLATE_ID, new AnnounceTypesDecoder()::wrapAndApplyHeader);
        assertEquals(types, request.types());
        fixture.send((buffer, header) -> new TypesAnnouncedEncoder().wrapAndApplyHeader(buffer, 0, header)
            .requestSeq(request.requestSeq()).eventSeq(++eventSeq).version(Keyword.of("v2"))
            .seatVersion(seatVersion.isEmpty() ? Keyword.NONE : Keyword.of(seatVersion))
            .isFitting(isFitting ? BooleanType.TRUE : BooleanType.FALSE).limit());
    }

    private void serve(final String version, final String path, final int offset, final String part, final int length)
    {
        final ReadVersionFileDecoder query =
            fixture.received(ReadVersionFileDecoder.TEMPLATE_ID, new ReadVersionFileDecoder()::wrapAndApplyHeader);
        assertEquals(List.of(Keyword.of(version), offset, path),
            List.of(query.version(), query.partOffset(), query.path()));
        fixture.send((buffer, header) -> new VersionFileReadEncoder().wrapAndApplyHeader(buffer, 0, header)
            .queryId(query.queryId()).fileLength(length).version(source)
            .putPart(part.getBytes(StandardCharsets.UTF_8), 0, part.length()).limit());
    }
}
