package io.tidemark.bench.peer;

import java.nio.file.Path;
import java.util.List;

/** JRaft's own key-value store: one region on three nodes, with its tables in memory as Tidemark has them. */
final class RheaKvContestant implements Contestant {

    private static final int NODES = 3;

    private final JarsOfPeer jars;
    private final Path sources;

    /** @param sources where the Java files of its nodes and its load are */
    RheaKvContestant(JarsOfPeer jars, Path sources) {
        this.jars = jars;
        this.sources = sources;
    }

    @Override
    public String title() {
        return "RheaKV " + jars.version();
    }

    @Override
    public String durability() {
        return "fsynced on 2 of 3 nodes";
    }

    @Override
    public boolean takes(Work work) {
        return work.isForDurablePeers();
    }

    @Override
    public Running start(Path directory) throws Exception {
        String classPath = jars.classPathOfLoad();
        List<String> addresses = Jvms.freeAddresses(NODES);
        String all = String.join(",", addresses);
        String source = sources.resolve("RheaKvNode.java").toString();
        return Jvms.launch(nodes -> {
            for (int i = 0; i < NODES; i++) {
                Path own = directory.resolve("node-" + (i + 1));
                nodes.start(own, classPath, List.of("-Xmx512m", source, addresses.get(i), all, own.toString()));
            }
            return jars.load(directory, sources.resolve("RheaKvLoad.java"), all);
        });
    }
}
