package io.tidemark.scenarios.rocketmq;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.constant.ConsumeInitMode;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.sysflag.MessageSysFlag;
import org.apache.rocketmq.common.sysflag.PullSysFlag;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

/** The requests that {@code mqadmin} and clients send to one broker, in a form that 4.9 and 5.x accept. Thread-safe. */
public final class BrokerAdmin {

    private final Remoting remoting;
    private final String address;

    BrokerAdmin(Remoting remoting, String address) {
        this.remoting = remoting;
        this.address = address;
    }

    /** Returns what {@code mqadmin brokerStatus} shows. */
    public Map<String, String> runtimeInfo() throws IOException {
        Map<String, String> info = new TreeMap<>();
        remoting.callForJson(address, RequestCode.GET_BROKER_RUNTIME_INFO, Map.of())
                .path("table")
                .properties()
                .forEach(entry -> info.put(entry.getKey(), entry.getValue().asText()));
        return info;
    }

    public void createTopic(String topic, int queues) throws IOException {
        createTopic(topic, queues, "");
    }

    /** Creates a topic with attributes, such as "+cleanup.policy=COMPACTION". */
    public void createTopic(String topic, int queues, String attributes) throws IOException {
        remoting.call(
                address,
                RequestCode.UPDATE_AND_CREATE_TOPIC,
                Map.of(
                        "topic",
                        topic,
                        "attributes",
                        attributes,
                        "defaultTopic",
                        "TBW102",
                        "readQueueNums",
                        queues,
                        "writeQueueNums",
                        queues,
                        "perm",
                        6,
                        "topicFilterType",
                        "SINGLE_TAG",
                        "order",
                        false));
    }

    public boolean hasTopic(String topic) throws IOException {
        return topics().contains(topic);
    }

    Set<String> topics() throws IOException {
        return keys(RequestCode.GET_ALL_TOPIC_CONFIG, "topicConfigTable");
    }

    Set<String> groups() throws IOException {
        return keys(RequestCode.GET_ALL_SUBSCRIPTIONGROUP_CONFIG, "subscriptionGroupTable");
    }

    /** Returns whether {@link #usePop} has taken effect for some group of a topic. Needs version 5. */
    public boolean hasConsumeMode(String topic) throws IOException {
        return keys(RequestCode.GET_ALL_MESSAGE_REQUEST_MODE, "messageRequestModeMap")
                .contains(topic);
    }

    public void deleteTopic(String topic) throws IOException {
        remoting.call(address, RequestCode.DELETE_TOPIC_IN_BROKER, Map.of("topic", topic));
    }

    public void createGroup(String group) throws IOException {
        remoting.callWithJson(address, RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP, Map.of("groupName", group));
    }

    /** Gives a group a retry that it has processed, as nearly every real group has. Its body is -1, which no producer sends. */
    public void addPastRetry(String group) throws IOException {
        String topic = MixAll.getRetryTopic(group);
        send(topic, 0, Map.of(), "-1".getBytes(StandardCharsets.US_ASCII));
        commit(topic, group, 0, 1);
    }

    /** Sets {@code consumeEnable=false}. */
    public void pauseGroup(String group) throws IOException {
        remoting.callWithJson(
                address,
                RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP,
                Map.of("groupName", group, "consumeEnable", false));
    }

    /** Deletes a group with its offsets, as {@code mqadmin deleteSubGroup --removeOffset true} does. */
    public void deleteGroup(String group) throws IOException {
        // Version 4 and version 5 name the flag differently.
        remoting.call(
                address,
                RequestCode.DELETE_SUBSCRIPTIONGROUP,
                Map.of("groupName", group, "removeOffset", true, "cleanOffset", true));
    }

    /** Makes a group's push consumers use POP, as {@code mqadmin setConsumeMode} does. */
    public void usePop(String topic, String group) throws IOException {
        remoting.callWithJson(
                address,
                RequestCode.SET_MESSAGE_REQUEST_MODE,
                Map.of("topic", topic, "consumerGroup", group, "mode", "POP", "popShareQueueNum", 0));
    }

    /** Returns the broker's offset table: the offsets by queue id for each {@code topic@group}. */
    public SortedMap<String, SortedMap<Integer, Long>> offsetTable() throws IOException {
        SortedMap<String, SortedMap<Integer, Long>> table = new TreeMap<>();
        JsonNode rows = remoting.callForJson(address, RequestCode.GET_ALL_CONSUMER_OFFSET, Map.of());
        for (Map.Entry<String, JsonNode> row : rows.path("offsetTable").properties()) {
            SortedMap<Integer, Long> offsets = new TreeMap<>();
            for (Map.Entry<String, JsonNode> queue : row.getValue().properties()) {
                offsets.put(Integer.valueOf(queue.getKey()), queue.getValue().asLong());
            }
            table.put(row.getKey(), offsets);
        }
        return table;
    }

    /** Returns one row of the offset table, which is empty if the broker lacks it. */
    public Map<Integer, Long> offsets(String topic, String group) throws IOException {
        return offsetTable().getOrDefault(topic + "@" + group, new TreeMap<>());
    }

    /** Returns the offset of the next message that a delay level delivers. */
    public long delayOffset(int level) throws IOException {
        return remoting.callForJson(address, RequestCode.GET_ALL_DELAY_OFFSET, Map.of())
                .at("/offsetTable/" + level)
                .asLong();
    }

    /** Returns whether a delay level's offset has reached the end of its queue in the schedule topic. */
    public boolean hasDelivered(int level) throws IOException {
        return delayOffset(level)
                >= ends(TopicValidator.RMQ_SYS_SCHEDULE_TOPIC, level).getOrDefault(level - 1, 0L);
    }

    /** Sends request 14, as a starting consumer does. */
    public Optional<Long> queryOffset(String topic, String group, int queueId) throws IOException {
        Map<String, ?> fields = Map.of("topic", topic, "consumerGroup", group, "queueId", queueId);
        RemotingCommand response = remoting.send(address, RequestCode.QUERY_CONSUMER_OFFSET, fields, null);
        return switch (response.getCode()) {
            case ResponseCode.SUCCESS -> Optional.of(number(response, "offset"));
            case ResponseCode.QUERY_NOT_FOUND -> Optional.empty();
            default -> throw new IOException("request 14 to " + address + " failed: " + response);
        };
    }

    /** Sends request 15, waits for the response, and requires success. */
    public void commit(String topic, String group, int queueId, long offset) throws IOException {
        remoting.call(address, RequestCode.UPDATE_CONSUMER_OFFSET, commitFields(topic, group, queueId, offset));
    }

    /** Sends request 15 and accepts any response, like a consumer's periodic commit, which gets none. */
    public RemotingCommand commitUnchecked(String topic, String group, int queueId, long offset) throws IOException {
        return remoting.send(
                address, RequestCode.UPDATE_CONSUMER_OFFSET, commitFields(topic, group, queueId, offset), null);
    }

    private static Map<String, ?> commitFields(String topic, String group, int queueId, long offset) {
        return Map.of("topic", topic, "consumerGroup", group, "queueId", queueId, "commitOffset", offset);
    }

    /** Does what {@code mqadmin resetOffsetByTime} does. Version 4 needs a running consumer for it. */
    public void resetByTime(String topic, String group, long epochMillis) throws IOException {
        remoting.call(
                address,
                RequestCode.INVOKE_BROKER_TO_RESET_OFFSET,
                Map.of("topic", topic, "group", group, "timestamp", epochMillis, "isForce", true, "offset", -1));
    }

    /** Skips a stopped group's backlog in one queue, with the requests of {@code mqadmin} for version 4. */
    public void skipWhileStopped(String topic, String group, int queueId) throws IOException {
        remoting.call(address, RequestCode.GET_CONSUME_STATS, Map.of("consumerGroup", group, "topic", topic));
        commit(topic, group, queueId, ends(topic, queueId + 1).getOrDefault(queueId, 0L));
    }

    public void cloneGroup(String topic, String source, String destination) throws IOException {
        remoting.call(
                address,
                RequestCode.CLONE_GROUP_OFFSET,
                Map.of("topic", topic, "srcGroup", source, "destGroup", destination, "offline", true));
    }

    /** Sends one message to a queue. {@code properties} are those of RocketMQ's {@code MessageConst}. */
    public void send(String topic, int queueId, Map<String, String> properties, byte[] body) throws IOException {
        boolean half = properties.containsKey(MessageConst.PROPERTY_TRANSACTION_PREPARED);
        send(topic, queueId, properties, body, half ? MessageSysFlag.TRANSACTION_PREPARED_TYPE : 0);
    }

    public void send(String topic, int queueId, Map<String, String> properties, byte[] body, int flags)
            throws IOException {
        Map<String, ?> fields = Map.of(
                "producerGroup",
                "administrator",
                "topic",
                topic,
                "defaultTopic",
                "TBW102",
                "defaultTopicQueueNums",
                1,
                "queueId",
                queueId,
                "sysFlag",
                flags,
                "bornTimestamp",
                System.currentTimeMillis(),
                "flag",
                0,
                "properties",
                MessageDecoder.messageProperties2String(properties));
        RemotingCommand response = remoting.send(address, RequestCode.SEND_MESSAGE, fields, body);
        if (response.getCode() != ResponseCode.SUCCESS) {
            throw new IOException("a send to " + address + " failed: " + response);
        }
    }

    /** Returns a message that a push consumer has failed, for a retry through a delay level, or with -1 as a dead letter. */
    public void sendBack(MessageExt message, String group, int delayLevel) throws IOException {
        remoting.call(
                address,
                RequestCode.CONSUMER_SEND_MSG_BACK,
                Map.of(
                        "offset",
                        message.getCommitLogOffset(),
                        "group",
                        group,
                        "delayLevel",
                        delayLevel,
                        "originTopic",
                        message.getTopic(),
                        "maxReconsumeTimes",
                        16));
    }

    /** Returns, for each queue, the offset after its last message. */
    public Map<Integer, Long> ends(String topic, int queues) throws IOException {
        Map<Integer, Long> ends = new TreeMap<>();
        for (int queueId = 0; queueId < queues; queueId++) {
            Map<String, ?> fields = Map.of("topic", topic, "queueId", queueId);
            ends.put(queueId, number(remoting.call(address, RequestCode.GET_MAX_OFFSET, fields), "offset"));
        }
        return ends;
    }

    /** Reads all messages of a queue from the broker's log, without committing an offset. */
    public List<MessageExt> read(String topic, int queueId) throws IOException {
        List<MessageExt> messages = new ArrayList<>();
        List<MessageExt> batch = pull(topic, MixAll.TOOLS_CONSUMER_GROUP, queueId, 0, 32, false);
        while (!batch.isEmpty()) {
            messages.addAll(batch);
            // A message's own offset differs from its place in a queue that has lost entries.
            batch = pull(topic, MixAll.TOOLS_CONSUMER_GROUP, queueId, messages.size(), 32, false);
        }
        return messages;
    }

    /**
     * Sends one pull, and returns its messages: none at the end of the queue.
     *
     * @param committing whether the pull also commits {@code offset}, as a push consumer's pulls do
     */
    public List<MessageExt> pull(String topic, String group, int queueId, long offset, int max, boolean committing)
            throws IOException {
        RemotingCommand response = sendPull(topic, group, queueId, offset, max, committing);
        return switch (response.getCode()) {
            case ResponseCode.SUCCESS -> MessageDecoder.decodes(ByteBuffer.wrap(response.getBody()));
            case ResponseCode.PULL_NOT_FOUND -> List.of();
            default -> throw new IOException("a pull from " + address + " failed: " + response);
        };
    }

    /** As {@link #pull}, and returns the response whatever its code. */
    public RemotingCommand sendPull(String topic, String group, int queueId, long offset, int max, boolean committing)
            throws IOException {
        Map<String, Object> fields = new HashMap<>(Map.of(
                "consumerGroup", group,
                "topic", topic,
                "queueId", queueId,
                "queueOffset", offset,
                "maxMsgNums", max,
                "sysFlag", PullSysFlag.buildSysFlag(committing, false, true, false),
                "commitOffset", offset,
                "suspendTimeoutMillis", 0));
        fields.putAll(Map.of("subscription", "*", "subVersion", 0, "expressionType", "TAG"));
        return remoting.send(address, RequestCode.PULL_MESSAGE, fields, null);
    }

    /** Sends one POP for all queues, and returns its messages. A new group starts at the first message. */
    public List<MessageExt> pop(String topic, String group, Duration invisible) throws IOException {
        RemotingCommand response = sendPop(topic, group, invisible, Duration.ZERO);
        return switch (response.getCode()) {
            case ResponseCode.SUCCESS -> MessageDecoder.decodes(ByteBuffer.wrap(response.getBody()));
            case ResponseCode.PULL_NOT_FOUND, ResponseCode.POLLING_TIMEOUT -> List.of();
            default -> throw new IOException("a POP from " + address + " failed: " + response);
        };
    }

    /** Sends a POP request that waits for a message, and returns the response whatever its code. */
    public RemotingCommand sendPop(String topic, String group, Duration invisible, Duration wait) throws IOException {
        Map<String, ?> fields = Map.of(
                "consumerGroup",
                group,
                "topic",
                topic,
                "queueId",
                -1,
                "maxMsgNums",
                32,
                "invisibleTime",
                invisible.toMillis(),
                "pollTime",
                wait.toMillis(),
                "bornTime",
                System.currentTimeMillis(),
                "initMode",
                ConsumeInitMode.MIN,
                "order",
                false);
        return remoting.send(address, RequestCode.POP_MESSAGE, fields, null);
    }

    /** Changes a setting of the running broker, as {@code mqadmin updateBrokerConfig} does. */
    public void updateSetting(String key, Object value) throws IOException {
        byte[] body = (key + "=" + value).getBytes(StandardCharsets.UTF_8);
        RemotingCommand response = remoting.send(address, RequestCode.UPDATE_BROKER_CONFIG, Map.of(), body);
        if (response.getCode() != ResponseCode.SUCCESS) {
            throw new IOException("cannot set " + key + " at " + address + ": " + response);
        }
    }

    /** Makes the broker register now instead of within 30 s. A slave learns its master's address by registering. */
    public void register() throws IOException {
        updateSetting("brokerPermission", 6);
    }

    /** Sends slaves to another port, until the broker restarts. The broker goes on listening on its own. */
    public void advertiseReplicationPort(int port) throws IOException {
        updateSetting("haListenPort", port);
        register();
    }

    /** Returns the position after the last message of the commit log. */
    public long logEnd() throws IOException {
        return Long.parseLong(String.valueOf(runtimeInfo().get("commitLogMaxOffset")));
    }

    private Set<String> keys(int request, String table) throws IOException {
        Set<String> keys = new HashSet<>();
        remoting.callForJson(address, request, Map.of())
                .required(table)
                .fieldNames()
                .forEachRemaining(keys::add);
        return keys;
    }

    private static long number(RemotingCommand response, String field) {
        return Long.parseLong(String.valueOf(response.getExtFields().get(field)));
    }
}
