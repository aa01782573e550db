package io.muster.node;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class NodeResourcesTest
{
    private final NodeResources resources = new NodeResources();
    private final List<String> closed = new ArrayList<>();

    @Test
    void shouldCloseEachResourceBeforeThoseThatItUses()
    {
        resources.add(() -> closed.add("driver"));
        resources.add(() -> closed.add("client"));
        resources.add(() -> closed.add("agent"));

        resources.close();
        resources.close();

        assertEquals(List.of("agent", "client", "driver"), closed);
    }

    @Test
    void shouldCloseTheOthersWhenOneFailsToClose()
    {
        resources.add(() -> closed.add("driver"));
        resources.add(() ->
        {
            throw new IllegalStateException("the client fails");
        });
        resources.add(() -> closed.add("agent"));

        assertThrows(IllegalStateException.class, resources::close);
        assertEquals(List.of("agent", "driver"), closed);
    }
}
