package io.tidemark.broker.host.dledger;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.openmessaging.storage.dledger.DLedgerServer;
import io.openmessaging.storage.dledger.entry.DLedgerEntry;
import io.openmessaging.storage.dledger.store.file.DLedgerMmapFileStore;
import io.openmessaging.storage.dledger.store.file.MmapFile;
import io.openmessaging.storage.dledger.store.file.MmapFileList;
import io.tidemark.broker.host.release.Symbol;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.remoting.common.TlsMode;
import org.apache.rocketmq.remoting.netty.TlsSystemConfig;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.SelectMappedBufferResult;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assertions;
import org.junit.platform.commons.support.ReflectionSupport;

/** RocketMQ's real DLedger store, loaded but never started. The test takes the part of its leader and its dispatcher. */
@SuppressWarnings("deprecation") // RocketMQ 5.5.1 deprecates DLedger
final class DledgerReplica {
    final DefaultMessageStore store;
    final DledgerStore log;
    final QueueCheck check;

    // Of the following messages.
    int flags;
    long storeMillis = 1;

    private final Path directory;
    private final DLedgerServer server;
    private final DLedgerMmapFileStore ledger;
    private @Nullable DledgerReplica successor;

    DledgerReplica(Path directory) throws Exception {
        this.directory = directory;
        MessageStoreConfig config = new MessageStoreConfig();
        config.setStorePathRootDir(directory.toString());
        config.setMappedFileSizeCommitLog(16 << 10);
        config.setMappedFileSizeConsumeQueue(2_000);
        config.setMessageIndexEnable(false);
        config.setEnableCompaction(false);
        config.setEnableDLegerCommitLog(true);
        config.setdLegerGroup("group");
        config.setdLegerSelfId("n0");
        config.setdLegerPeers("n0-127.0.0.1:0");
        BrokerConfig broker = new BrokerConfig();
        broker.setAutoDeleteUnusedStats(false);
        store = storeWithoutTls(config, broker);
        assertThat(store.load()).isTrue();
        server = (DLedgerServer) Symbol.DLEDGER_SERVER.get(store.getCommitLog());
        server.getMemberState().changeToLeader(server.getMemberState().currTerm());
        ledger = (DLedgerMmapFileStore) server.getdLedgerStore();
        log = new DledgerStore(store, Assertions::fail);
        check = new QueueCheck(log, topic -> true);
    }

    /** With TLS, DLedger's server would generate an RSA key, which takes seconds. */
    private static DefaultMessageStore storeWithoutTls(MessageStoreConfig config, BrokerConfig broker)
            throws IOException {
        TlsMode tls = TlsSystemConfig.tlsMode;
        TlsSystemConfig.tlsMode = TlsMode.DISABLED;
        try {
            return new DefaultMessageStore(config, null, null, broker, new ConcurrentHashMap<>());
        } finally {
            TlsSystemConfig.tlsMode = tls;
        }
    }

    /** Appends an uncommitted message, and returns the position of its entry. */
    long append(String topic, long offset, String body) throws Exception {
        MessageExt message = new MessageExt();
        message.setTopic(topic);
        message.setQueueOffset(offset);
        message.setBody(body.getBytes(UTF_8));
        message.setBodyCRC(UtilAll.crc32(message.getBody()));
        message.setBornHost(new InetSocketAddress(InetAddress.getLoopbackAddress(), 1));
        message.setStoreHost(message.getBornHost());
        message.setStoreTimestamp(storeMillis);
        message.setSysFlag(flags);
        DLedgerEntry entry = new DLedgerEntry();
        entry.setBody(MessageDecoder.encode(message, false));
        return ledger.appendAsLeader(entry).getPos();
    }

    /** Stores, commits and indexes messages, and returns their bodies. */
    List<String> send(String topic, long firstOffset, int messages) throws Exception {
        List<String> bodies = LongStream.rangeClosed(1, messages)
                .mapToObj(i -> "m" + (ledger.getLedgerEndIndex() + i))
                .toList();
        for (int i = 0; i < messages; i++) {
            long position = append(topic, firstOffset + i, bodies.get(i));
            ledger.updateCommittedIndex(ledger.getLedgerEndTerm(), ledger.getLedgerEndIndex());
            SelectMappedBufferResult bytes = store.getCommitLog().getData(position);
            store.doDispatch(store.getCommitLog().checkMessageAndReturnSize(bytes.getByteBuffer(), false, false));
            bytes.release();
        }
        ReflectionSupport.invokeMethod(DLedgerMmapFileStore.class.getDeclaredMethod("persistCheckPoint"), ledger);
        return bodies;
    }

    /** Crashes after a checkpoint of the queues, so the recovery cuts them. */
    DledgerReplica crash() throws Exception {
        store.getStoreCheckpoint().setLogicsPhysicalOffset(store.getConfirmOffset());
        store.getStoreCheckpoint().flush();
        return crashBeforeCheckpoint();
    }

    DledgerReplica crashBeforeCheckpoint() throws Exception {
        Files.writeString(directory.resolve("abort"), "");
        return next();
    }

    DledgerReplica restart() throws Exception {
        Files.deleteIfExists(directory.resolve("abort"));
        return next();
    }

    private DledgerReplica next() throws Exception {
        successor = new DledgerReplica(directory);
        return successor;
    }

    /** Closes the selectors and log files of this store and its successors. RocketMQ's shutdown would wait 8 s for services that never ran. */
    void close() throws IOException {
        if (successor != null) {
            successor.close();
        }
        server.getdLedgerRpcService().shutdown();
        for (MmapFileList files : List.of(ledger.getDataFileList(), ledger.getIndexFileList())) {
            for (MmapFile file : files.getMappedFiles()) {
                file.getFileChannel().close();
            }
        }
    }

    long repair() throws Exception {
        QueueRepair repair = new QueueRepair(log);
        return repair.isNeeded() ? repair.run() : 0;
    }

    List<String> bodies(String topic) {
        ConsumeQueueInterface queue = store.findConsumeQueue(topic, 0);
        return LongStream.range(queue.getMinOffsetInQueue(), queue.getMaxOffsetInQueue())
                .mapToObj(queue::get)
                .filter(entry -> entry.getPos() > 0)
                .map(entry -> new String(
                        store.lookMessageByOffset(entry.getPos(), entry.getSize())
                                .getBody(),
                        UTF_8))
                .toList();
    }
}
