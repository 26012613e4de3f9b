package io.tidemark.cli.connect;

import io.tidemark.advice.spelling.NearestName;
import io.tidemark.client.GroupFilter;
import io.tidemark.client.NoPermissionException;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.RowKey;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Checks the value of {@code --broker} against the brokers that have a claim or a position. */
final class KnownBrokers {

    private KnownBrokers() {}

    /** Returns a warning if the broker is unknown or the check fails. The name must not be the default broker's. */
    static Optional<String> warning(TidemarkClient client, DefaultBroker defaultBroker, String name) {
        Set<String> known = new TreeSet<>(Set.of(defaultBroker.name()));
        String scope = "";
        try {
            client.listBrokers().brokers().forEach(broker -> known.add(broker.name()));
            if (known.contains(name) || listsGroupOn(client, name)) {
                return Optional.empty();
            }
            client.forEachPosition(
                    position -> known.add(RowKey.broker(position.key().row())));
        } catch (NoPermissionException e) {
            scope = " that this account may read";
        } catch (TidemarkException e) {
            return Optional.of("Could not check that broker " + name + " exists: " + e.getMessage());
        }
        known.remove("");
        if (known.contains(name)) {
            return Optional.empty();
        }
        return Optional.of("Warning: broker " + name + " is unknown: it has no claim, and no position" + scope + ". "
                + NearestName.likely(name, List.copyOf(known))
                        .map(meant -> "Did you mean " + meant + "?")
                        .orElseGet(() -> "The nearest name is " + NearestName.of(name, List.copyOf(known)) + "."));
    }

    /** Saves reading the whole table for a broker without the plug-in. */
    private static boolean listsGroupOn(TidemarkClient client, String name) throws TidemarkException {
        return !client.lag().groups(GroupFilter.all().onBroker(name).limit(1)).isEmpty();
    }
}
