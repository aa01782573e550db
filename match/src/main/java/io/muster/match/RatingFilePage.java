package io.muster.match;

import io.muster.node.disk.FileIdentity;
import io.muster.node.status.HttpPageServer.PageHandler;
import io.muster.node.status.HttpPageServer.PageReply;
import io.muster.node.status.HttpPageServer.PageRequest;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;

import static io.muster.node.text.PlainJson.JSON;

/**
 * Hands the file of ratings to a backup, in parts. The reply has the {@code text} at the offset {@code from}, and the
 * identity of the {@code file}. That changes when the node rewrites the file, and the reader must then begin again.
 */
record RatingFilePage(Path file) implements PageHandler
{
    private static final int PART_BYTES = 256 << 10;

    @Override
    public PageReply handle(final PageRequest request) throws IOException
    {
        final String from = request.parameters().getOrDefault("from", "");
        if (!from.matches("[0-9]{1,18}"))
        {
            return PageReply.of(400, "from must be a number\n");
        }

        final FileIdentity identity = FileIdentity.of(file).orElseThrow(() -> new IOException("the file is gone"));
        try (FileChannel channel = FileChannel.open(file);
            InputStream in = Channels.newInputStream(channel.position(Long.parseLong(from))))
        {
            final String text = new String(in.readNBytes(PART_BYTES), StandardCharsets.ISO_8859_1);
            return identity.loss().isPresent() ? handle(request) : PageReply.of(200, "application/json",
                JSON.writeValueAsString(Map.of("file", String.valueOf(identity.key()), "text", text)));
        }
    }
}
