package io.muster.master.outbound;

import io.muster.codecs.ClusterSetting;
import io.muster.codecs.LeaderTermDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.master.cluster.EncodedCommands;
import io.muster.master.engine.Engine;
import io.muster.master.engine.settings.EngineSettings;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class LeaderTermPublisherTest
{
    private static final int NODE_ID = 7;

    private final Engine engine = new Engine(EngineSettings.DEFAULT
        .with(ClusterSetting.NODES_MAX, 4)
        .with(ClusterSetting.USERS_MAX, 64)
        .with(ClusterSetting.INSTANCES_MAX, 64)
        .with(ClusterSetting.OUTBOX_BYTES_MAX, 64 * 1024));
    private final SinglePublication publication = new SinglePublication();
    private final LeaderTermPublisher publisher = new LeaderTermPublisher(engine.nodes(), publication);

    @BeforeEach
    void registerANode()
    {
        final ExpandableArrayBuffer batch = new ExpandableArrayBuffer();
        final int length =
            EncodedCommands.batch(batch, NODE_ID, 1, 1, 0, List.of(EncodedCommands.registerSessionNode("localhost:1")));
        engine.apply(1, 1, batch, 0, length);
        publisher.onTerm(3);
    }

    @Test
    void shouldNotifyEachNodeOnceATerm()
    {
        assertEquals(1, publisher.publish(true));
        assertEquals(0, publisher.publish(true));
        publisher.onTerm(4);
        assertEquals(1, publisher.publish(true));

        assertEquals(List.of(3L, 4L), publication.sentTerms);
    }

    @Test
    void shouldSendNothingOnAFollower()
    {
        assertEquals(0, publisher.publish(false));
        assertEquals(List.of(), publication.sentTerms);
    }

    @Test
    void shouldWaitForAPublicationThatIsNotOpen()
    {
        publication.isOpen = false;
        assertEquals(0, publisher.publish(true));
        publication.isOpen = true;
        publication.hasRoom = false;
        assertEquals(0, publisher.publish(true));
        publication.hasRoom = true;
        assertEquals(1, publisher.publish(true));

        assertEquals(List.of(3L), publication.sentTerms);
    }

    /** The connection to the only node. */
    private static final class SinglePublication implements EventPublications, EventPublication
    {
        private final List<Long> sentTerms = new ArrayList<>();
        private boolean isOpen = true;
        private boolean hasRoom = true;

        @Override
        public int count()
        {
            return 1;
        }

        @Override
        public int slot(final int index)
        {
            return 0;
        }

        @Override
        public int slotOf(final int nodeId)
        {
            return nodeId == NODE_ID ? 0 : NO_SLOT;
        }

        @Override
        public EventPublication publication(final int slot)
        {
            return isOpen ? this : null;
        }

        @Override
        public boolean hasRoom()
        {
            return hasRoom;
        }

        @Override
        public int messageBytesMax()
        {
            return 1_344;
        }

        @Override
        public boolean offer(final DirectBuffer buffer, final int length)
        {
            final LeaderTermDecoder message =
                new LeaderTermDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder());
            assertEquals(NODE_ID, message.nodeId());
            sentTerms.add(message.leadershipTermId());
            return true;
        }
    }
}
