<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!-- The payloads of Input and Output messages for the sample games. -->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe"
                   package="io.muster.codecs.samples"
                   id="902"
                   version="0"
                   semanticVersion="0.1"
                   description="Payloads of the sample games"
                   byteOrder="littleEndian">
    <types>
        <composite name="messageHeader">
            <type name="blockLength" primitiveType="uint16"/>
            <type name="templateId" primitiveType="uint16"/>
            <type name="schemaId" primitiveType="uint16"/>
            <type name="version" primitiveType="uint16"/>
        </composite>
        <composite name="groupSizeEncoding">
            <type name="blockLength" primitiveType="uint16"/>
            <type name="numInGroup" primitiveType="uint16"/>
        </composite>
        <enum name="GameOutcome" encodingType="uint8" description="The state of a Connect Four game">
            <validValue name="WAITING" description="Waiting for the second player">0</validValue>
            <validValue name="PLAYING">1</validValue>
            <validValue name="WON_BY_SEAT_0">2</validValue>
            <validValue name="WON_BY_SEAT_1">3</validValue>
            <validValue name="DRAWN">4</validValue>
            <validValue name="ABANDONED" description="A player left">5</validValue>
        </enum>
    </types>
    <sbe:message name="ConnectFourMove" id="1" semanticType="player>game" description="Drops a disc into a column. A move out of turn or into a full column is ignored, and the board is sent again">
        <field name="column" id="1" type="uint8" description="0 to 6"/>
    </sbe:message>
    <sbe:message name="ConnectFourBoard" id="2" semanticType="game>player" description="The board, sent to both players after each change">
        <field name="discsOfSeat0" id="1" type="int64" description="Bit column * 7 + row is set if there is a disc; rows are 0 to 5 from the bottom"/>
        <field name="discsOfSeat1" id="2" type="int64"/>
        <field name="moves" id="3" type="uint8" description="Discs on the board"/>
        <field name="turn" id="4" type="uint8" description="The seat that has the next move"/>
        <field name="outcome" id="5" type="GameOutcome"/>
    </sbe:message>
    <sbe:message name="ArenaMove" id="3" semanticType="player>game" description="Moves the avatar by at most one step in each direction; the arena wraps around at its edges">
        <field name="dx" id="1" type="int8" description="-1 to 1"/>
        <field name="dy" id="2" type="int8" description="-1 to 1"/>
    </sbe:message>
    <sbe:message name="ArenaState" id="4" semanticType="game>player" description="The state of the arena, sent to all players at each tick">
        <field name="ticksLeft" id="1" type="int32" description="0: the round is over, and these are the final positions"/>
        <group name="avatars" id="2" dimensionType="groupSizeEncoding">
            <field name="moves" id="3" type="int64" description="The number of inputs of this seat that were applied"/>
            <field name="x" id="4" type="int32" description="Sum of dx, without the wrap-around"/>
            <field name="y" id="5" type="int32"/>
            <field name="seat" id="6" type="uint8"/>
        </group>
    </sbe:message>
</sbe:messageSchema>
