package io.tidemark.server;

import io.tidemark.server.StoreFactory.OpenStore;

/** A process like a node's, with a store that does nothing. It prints its events to standard output. */
final class SignalledNode {

    private SignalledNode() {}

    public static void main(String[] arguments) {
        Main.exit(
                (settings, host) -> {
                    System.out.println("open");
                    return new OpenStore(
                            new StartingStore(settings.nodeId(), host.troubles(), Runnable::run),
                            () -> System.out.println("store closed"));
                },
                arguments);
    }
}
