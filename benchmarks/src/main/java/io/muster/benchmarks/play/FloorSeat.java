package io.muster.benchmarks.play;

import io.muster.codecs.samples.ArenaMoveDecoder;
import io.muster.codecs.samples.ArenaStateEncoder;
import io.muster.codecs.samples.MessageHeaderEncoder;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker13;

import java.util.Map;

/** One connection of the floor, with the avatar of its player. */
final class FloorSeat extends SimpleChannelInboundHandler<Object>
{
    private static final int MOVE_OFFSET = ReferenceArenaClient.PREFIX_BYTES + MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int INPUT_BYTES = MOVE_OFFSET + ArenaMoveDecoder.BLOCK_LENGTH;

    private final Map<String, FloorRoom> rooms;
    private ChannelHandlerContext connection;
    private short seat;
    private long moves;
    private int x;
    private int y;

    FloorSeat(final Map<String, FloorRoom> rooms)
    {
        this.rooms = rooms;
    }

    @Override
    protected void channelRead0(final ChannelHandlerContext context, final Object message)
    {
        if (message instanceof BinaryWebSocketFrame frame && frame.content().readableBytes() == INPUT_BYTES)
        {
            moves++;
            x += frame.content().skipBytes(MOVE_OFFSET).readByte();
            y += frame.content().readByte();
        }
        else if (message instanceof FullHttpRequest request)
        {
            final String[] path = request.uri().split("/");
            connection = context;
            seat = Short.parseShort(path[2]);
            new WebSocketServerHandshaker13("", null, false, INPUT_BYTES).handshake(context.channel(), request)
                .addListener((done) ->
                {
                    send(context.alloc().buffer(1).writeByte(ReferenceArenaClient.JOIN_ROOM));
                    rooms.computeIfAbsent(path[1], (name) -> new FloorRoom(context.executor())).add(this);
                });
        }
    }

    /** The player reports the lost connection. */
    @Override
    public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause)
    {
        context.close();
    }

    void encode(final ArenaStateEncoder.AvatarsEncoder avatar)
    {
        avatar.moves(moves).x(x).y(y).seat(seat);
    }

    void send(final ByteBuf message)
    {
        connection.writeAndFlush(new BinaryWebSocketFrame(message), connection.voidPromise());
    }
}
