package io.tidemark.server.routing;

import static java.util.Map.entry;

import io.tidemark.core.protocol.RequestCode;
import io.tidemark.raft.OffsetStore;
import io.tidemark.server.access.AccessControl;
import io.tidemark.server.guard.ChangeGuard;
import io.tidemark.server.handler.admin.AdminRequestHandler;
import io.tidemark.server.handler.admin.ForgetBrokerHandler;
import io.tidemark.server.handler.admin.FormatLevelsHandler;
import io.tidemark.server.handler.admin.ListBrokersHandler;
import io.tidemark.server.handler.admin.NodeStatusHandler;
import io.tidemark.server.handler.admin.ReadSnapshotHandler;
import io.tidemark.server.handler.admin.WriteSnapshotHandler;
import io.tidemark.server.handler.broker.BrokerWriteHandlers;
import io.tidemark.server.handler.broker.ClaimHandlers;
import io.tidemark.server.handler.broker.FollowBrokerHandler;
import io.tidemark.server.handler.broker.ListBrokerOffsetsHandler;
import io.tidemark.server.handler.broker.VerdictHandlers;
import io.tidemark.server.handler.broker.WatchBrokerHandler;
import io.tidemark.server.handler.group.BookmarkHandlers;
import io.tidemark.server.handler.group.CheckChangeHandler;
import io.tidemark.server.handler.group.CloneGroupHandler;
import io.tidemark.server.handler.group.DeleteOffsetsHandler;
import io.tidemark.server.handler.group.DescribeGroupHandler;
import io.tidemark.server.handler.group.ListGroupsHandler;
import io.tidemark.server.handler.group.ListOffsetsHandler;
import io.tidemark.server.handler.group.ResetOffsetsHandler;
import io.tidemark.server.handler.group.RestoreOffsetsHandler;
import io.tidemark.server.handler.group.WatchGroupHandler;
import io.tidemark.server.handler.history.HistoryHandlers;
import io.tidemark.server.handler.lag.DescribeGroupLagHandler;
import io.tidemark.server.handler.lag.ListGroupLagHandler;
import io.tidemark.server.handler.lag.ReportQueuesHandler;
import io.tidemark.server.handler.offset.CommitOffsetsHandler;
import io.tidemark.server.handler.offset.ConditionalCommitHandler;
import io.tidemark.server.handler.offset.GroupClaimHandlers;
import io.tidemark.server.handler.offset.QueryConsumerOffsetHandler;
import io.tidemark.server.handler.offset.QueryOffsetsHandler;
import io.tidemark.server.handler.offset.UpdateConsumerOffsetHandler;
import io.tidemark.server.handler.rocketmq.BrokerConsumeStatsHandler;
import io.tidemark.server.handler.rocketmq.ClientHandlers;
import io.tidemark.server.handler.rocketmq.ClusterInfoHandler;
import io.tidemark.server.handler.rocketmq.ConsumeStatsHandler;
import io.tidemark.server.handler.rocketmq.CorrectionOffsetHandler;
import io.tidemark.server.handler.rocketmq.GetAllConsumerOffsetHandler;
import io.tidemark.server.handler.rocketmq.NameHandlers;
import io.tidemark.server.handler.rocketmq.RocketMqResetHandler;
import io.tidemark.server.handler.rocketmq.TopicHandlers;
import io.tidemark.server.lag.NodeLag;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.request.NodeStore;
import io.tidemark.server.request.RequestHandler;
import io.tidemark.server.scan.TableScans;
import io.tidemark.server.verdict.BrokerMembers;
import java.util.HashMap;
import java.util.Map;

/** Creates a node's request handlers. */
public final class RequestHandlers {

    private RequestHandlers() {}

    /** Returns all handlers, by request code. */
    public static Map<Integer, RequestHandler> of(
            NodeStore store,
            NodeLag lag,
            BrokerMembers members,
            BrokerNames brokers,
            String clientAddress,
            TableScans scans,
            AccessControl access,
            Runnable backedUp) {
        Map<Integer, RequestHandler> handlers = new HashMap<>();

        ChangeGuard guard = new ChangeGuard(store, brokers, members, lag, scans);
        handlers.putAll(commitsAndReads(store, brokers, scans, guard));
        handlers.put(RequestCode.READ_SNAPSHOT, new ReadSnapshotHandler(store, backedUp));
        handlers.putAll(changes(store, brokers, scans, guard));
        handlers.putAll(history(store, brokers, scans, access));
        handlers.putAll(guardedCommits(store, brokers));
        handlers.putAll(brokerPlugin(store, brokers, members, scans, lag));
        handlers.putAll(verdicts(new VerdictHandlers(store, brokers, members, scans, access)));
        handlers.putAll(lag(lag, brokers, scans));
        handlers.putAll(queriesOfTools(lag, brokers, clientAddress, scans));
        handlers.putAll(nameServer(store, brokers, clientAddress, scans));
        handlers.putAll(administration(store, brokers, members, clientAddress, scans));
        return handlers;
    }

    private static Map<Integer, RequestHandler> commitsAndReads(
            OffsetStore store, BrokerNames brokers, TableScans scans, ChangeGuard guard) {
        return Map.ofEntries(
                entry(RequestCode.QUERY_CONSUMER_OFFSET, new QueryConsumerOffsetHandler(store, brokers)),
                entry(RequestCode.UPDATE_CONSUMER_OFFSET, new UpdateConsumerOffsetHandler(store, brokers)),
                entry(RequestCode.GET_ALL_CONSUMER_OFFSET, new GetAllConsumerOffsetHandler(scans)),
                entry(RequestCode.COMMIT_OFFSETS, new CommitOffsetsHandler(store, brokers, guard)),
                entry(RequestCode.QUERY_OFFSETS, new QueryOffsetsHandler(store, brokers)),
                entry(RequestCode.LIST_GROUPS, new ListGroupsHandler(scans)),
                entry(RequestCode.DESCRIBE_GROUP, new DescribeGroupHandler(scans)),
                entry(RequestCode.LIST_OFFSETS, new ListOffsetsHandler(scans)));
    }

    /** Returns the handlers for deletes, clones, resets, undos and snapshots, both RocketMQ's requests and Tidemark's. */
    private static Map<Integer, RequestHandler> changes(
            OffsetStore store, BrokerNames brokers, TableScans scans, ChangeGuard guard) {
        DeleteOffsetsHandler deletes = new DeleteOffsetsHandler(store, brokers, guard);
        CloneGroupHandler clones = new CloneGroupHandler(store, brokers, guard);
        WriteSnapshotHandler snapshots = new WriteSnapshotHandler(store);
        return Map.ofEntries(
                entry(RequestCode.DELETE_SUBSCRIPTIONGROUP, deletes::deleteSubscriptionGroup),
                entry(RequestCode.DELETE_TOPIC_IN_BROKER, deletes::deleteTopic),
                entry(
                        RequestCode.INVOKE_BROKER_TO_RESET_OFFSET,
                        new RocketMqResetHandler(store, brokers, scans, guard)),
                entry(RequestCode.CLONE_GROUP_OFFSET, clones),
                entry(RequestCode.EXPORT_ROCKSDB_CONFIG_TO_JSON, snapshots::export),
                entry(RequestCode.DELETE_OFFSETS, deletes),
                entry(RequestCode.CLONE_GROUP, clones),
                entry(RequestCode.RESET_OFFSETS, new ResetOffsetsHandler(store, brokers, guard)),
                entry(RequestCode.RESTORE_OFFSETS, new RestoreOffsetsHandler(store, brokers, guard)),
                entry(RequestCode.CHECK_CHANGE, new CheckChangeHandler(brokers, guard)),
                entry(RequestCode.WRITE_SNAPSHOT, snapshots));
    }

    /** Returns the handlers for history, bookmarks and the group watch. */
    private static Map<Integer, RequestHandler> history(
            NodeStore store, BrokerNames brokers, TableScans scans, AccessControl access) {
        HistoryHandlers history = new HistoryHandlers(store, brokers, access, scans.bodyBytesMax());
        BookmarkHandlers bookmarks = new BookmarkHandlers(store, scans);
        return Map.ofEntries(
                entry(RequestCode.READ_HISTORY, history::history),
                entry(RequestCode.READ_AS_OF, history::asOf),
                entry(RequestCode.READ_OPERATION, history::operation),
                entry(RequestCode.EXPORT_HISTORY, history::export),
                entry(RequestCode.CREATE_BOOKMARK, bookmarks::create),
                entry(RequestCode.DELETE_BOOKMARK, bookmarks::delete),
                entry(RequestCode.LIST_BOOKMARKS, bookmarks::list),
                entry(RequestCode.READ_BOOKMARK, bookmarks::read),
                entry(RequestCode.WATCH_GROUP, new WatchGroupHandler(store, scans.bodyBytesMax())));
    }

    /** Returns the handlers for conditional commits and groups' claims. */
    private static Map<Integer, RequestHandler> guardedCommits(OffsetStore store, BrokerNames brokers) {
        GroupClaimHandlers claims = new GroupClaimHandlers(store);
        return Map.ofEntries(
                entry(RequestCode.COMMIT_IF, new ConditionalCommitHandler(store, brokers)),
                entry(RequestCode.DESCRIBE_GROUP_CLAIM, claims::describe),
                entry(RequestCode.CLAIM_GROUP, claims::claim),
                entry(RequestCode.RELEASE_GROUP_CLAIM, claims::release));
    }

    private static Map<Integer, RequestHandler> brokerPlugin(
            OffsetStore store, BrokerNames brokers, BrokerMembers members, TableScans scans, NodeLag lag) {
        ClaimHandlers claims = new ClaimHandlers(store, brokers, members, lag.redeliveries());
        BrokerWriteHandlers writes = new BrokerWriteHandlers(store, brokers, lag.inquiries());
        return Map.ofEntries(
                entry(RequestCode.DESCRIBE_CLAIM, claims::describe),
                entry(RequestCode.CLAIM_BROKER, claims::claim),
                entry(RequestCode.NOTE_BROKER, claims::note),
                entry(RequestCode.WRITE_BROKER_OFFSETS, writes::write),
                entry(RequestCode.ADVANCE_BROKER_OFFSETS, writes::advance),
                entry(RequestCode.LIST_BROKER_OFFSETS, new ListBrokerOffsetsHandler(store, brokers, scans)),
                entry(RequestCode.FOLLOW_BROKER, new FollowBrokerHandler(store, brokers, scans.bodyBytesMax())),
                entry(RequestCode.WATCH_BROKER, new WatchBrokerHandler(store, brokers, scans.bodyBytesMax())));
    }

    private static Map<Integer, RequestHandler> verdicts(VerdictHandlers verdicts) {
        return Map.ofEntries(
                entry(RequestCode.REPORT_MEMBER, verdicts::report),
                entry(RequestCode.CHECK_BROKERS, verdicts::check),
                entry(RequestCode.RETIRE_MEMBERS, verdicts::retire));
    }

    private static Map<Integer, RequestHandler> lag(NodeLag lag, BrokerNames brokers, TableScans scans) {
        return Map.ofEntries(
                entry(RequestCode.REPORT_QUEUES, new ReportQueuesHandler(brokers, lag)),
                entry(RequestCode.LIST_GROUP_LAG, new ListGroupLagHandler(brokers, scans, lag)),
                entry(RequestCode.DESCRIBE_GROUP_LAG, new DescribeGroupLagHandler(brokers, scans, lag)));
    }

    /** Returns the handlers for the group queries that RocketMQ's tools send to a broker. */
    private static Map<Integer, RequestHandler> queriesOfTools(
            NodeLag lag, BrokerNames brokers, String clientAddress, TableScans scans) {
        NameHandlers names = new NameHandlers(brokers, scans, clientAddress);
        return Map.ofEntries(
                entry(RequestCode.GET_CONSUME_STATS, new ConsumeStatsHandler(brokers, scans, lag)),
                entry(
                        RequestCode.GET_BROKER_CONSUME_STATS,
                        new BrokerConsumeStatsHandler(brokers, scans, clientAddress, lag)),
                entry(RequestCode.QUERY_TOPIC_CONSUME_BY_WHO, names::groupsOfTopic),
                entry(RequestCode.QUERY_TOPICS_BY_CONSUMER, names::topicsOfGroup),
                entry(RequestCode.QUERY_CORRECTION_OFFSET, new CorrectionOffsetHandler(brokers, scans)));
    }

    /** Returns the handlers for name server requests, and for client registration at a broker. */
    private static Map<Integer, RequestHandler> nameServer(
            OffsetStore store, BrokerNames brokers, String clientAddress, TableScans scans) {
        TopicHandlers topics = new TopicHandlers(store, brokers, scans);
        NameHandlers names = new NameHandlers(brokers, scans, clientAddress);
        return Map.ofEntries(
                entry(RequestCode.GET_ROUTEINFO_BY_TOPIC, topics::route),
                entry(RequestCode.GET_TOPIC_CONFIG, topics::configuration),
                entry(RequestCode.GET_ALL_TOPIC_LIST_FROM_NAMESERVER, names::topics),
                entry(
                        RequestCode.GET_BROKER_CLUSTER_INFO,
                        new ClusterInfoHandler(store, brokers, scans.bodyBytesMax())),
                entry(RequestCode.DELETE_TOPIC_IN_NAMESRV, ClientHandlers::accept),
                entry(RequestCode.DELETE_KV_CONFIG, ClientHandlers::accept),
                entry(RequestCode.HEART_BEAT, ClientHandlers::accept),
                entry(RequestCode.UNREGISTER_CLIENT, ClientHandlers::accept),
                entry(RequestCode.CHECK_CLIENT_CONFIG, ClientHandlers::accept),
                entry(RequestCode.GET_CONSUMER_CONNECTION_LIST, ClientHandlers::connections),
                entry(RequestCode.GET_CONSUMER_LIST_BY_GROUP, ClientHandlers::ofGroup));
    }

    private static Map<Integer, RequestHandler> administration(
            OffsetStore store, BrokerNames brokers, BrokerMembers members, String clientAddress, TableScans scans) {
        return Map.ofEntries(
                entry(RequestCode.NODE_STATUS, new NodeStatusHandler(store, brokers, clientAddress)),
                entry(RequestCode.FORMAT_LEVELS, new FormatLevelsHandler(store)),
                entry(RequestCode.LIST_BROKERS, new ListBrokersHandler(members, scans)),
                entry(RequestCode.FORGET_BROKER, new ForgetBrokerHandler(store, brokers)),
                entry(RequestCode.FORM_CLUSTER, AdminRequestHandler.formCluster(store)),
                entry(RequestCode.UPGRADE_CLUSTER, AdminRequestHandler.upgradeCluster(store)),
                entry(RequestCode.REPLACE_MEMBER, AdminRequestHandler.replaceMember(store)),
                entry(RequestCode.TRANSFER_LEADERSHIP, AdminRequestHandler.transferLeadership(store)),
                entry(RequestCode.ADD_MEMBER, AdminRequestHandler.addMember(store)),
                entry(RequestCode.UPDATE_MEMBER, AdminRequestHandler.updateMember(store)),
                entry(RequestCode.PROMOTE_MEMBER, AdminRequestHandler.promoteMember(store)),
                entry(RequestCode.REMOVE_MEMBER, AdminRequestHandler.removeMember(store)));
    }
}
