// Written by `muster generate`. Generate it again when a service changes its types.
package games;

import io.muster.client.service.PlayerServices;

import java.util.*;
import java.util.concurrent.CompletableFuture;

public final class Services
{
    public record Gift(String asset) { }

    public record Plot(String crop, int harvests, List<String> earlier, Optional<String> note) { }

    public record FarmService(PlayerServices services_)
    {
        public CompletableFuture<Void> accept(long from, long offer)
        {
            record Arguments_(long from, long offer) { }
            record Result_() { }
            return services_.call("farm.accept", new Arguments_(from, offer), Result_.class).thenApply((none_) -> null);
        }

        public CompletableFuture<Void> give(long to)
        {
            record Arguments_(long to) { }
            record Result_() { }
            return services_.call("farm.give", new Arguments_(to), Result_.class).thenApply((none_) -> null);
        }

        public CompletableFuture<Plot> look(String plot)
        {
            record Arguments_(String plot) { }
            record Result_(Plot value) { }
            return services_.call("farm.look", new Arguments_(plot), Result_.class).thenApply(Result_::value);
        }

        public CompletableFuture<Long> offer(long to, int gems, int days)
        {
            record Arguments_(long to, int gems, int days) { }
            record Result_(Long value) { }
            return services_.call("farm.offer", new Arguments_(to, gems, days), Result_.class).thenApply(Result_::value);
        }

        public CompletableFuture<Plot> sow(String plot, String crop, int days)
        {
            record Arguments_(String plot, String crop, int days) { }
            record Result_(Plot value) { }
            return services_.call("farm.sow", new Arguments_(plot, crop, days), Result_.class).thenApply(Result_::value);
        }

        public CompletableFuture<Integer> step()
        {
            record Arguments_() { }
            record Result_(Integer value) { }
            return services_.call("farm.step", new Arguments_(), Result_.class).thenApply(Result_::value);
        }
    }
}
