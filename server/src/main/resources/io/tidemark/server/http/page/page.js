/** The page's entry point. Polls the cluster state every second, and the brokers and groups less often. */

import {ActivityView} from "./activity-view.js";
import {ask} from "./ask.js";
import {BrokersView} from "./brokers-view.js";
import {ClusterView} from "./cluster-view.js";
import {currentView} from "./address.js";
import {GroupView} from "./group-view.js";
import {GroupsView} from "./groups-view.js";
import {repeat} from "./repeat.js";

const CLUSTER_MILLIS = 1_000;
const BROKERS_MILLIS = 2_000;
const GROUPS_MILLIS = {least: 2_000, most: 15_000};

/** Listing groups scans the whole table, so pause for this multiple of the last request's duration. */
const GROUPS_IDLE_PARTS = 10;

const clusterView = new ClusterView();
const activityView = new ActivityView();
const brokersView = new BrokersView();
const groupView = new GroupView();
const groupsView = new GroupsView(showAddress);
let endRefresh = () => {};
let clusterId = "";

async function lookAtCluster(signal) {
    const asked = ["/api/v1/cluster", "/health/ready", "/api/v1/activity"].map((path) => ask(path, {}, signal));
    let answers;
    try {
        answers = await Promise.all(asked);
    } catch (failure) {
        if (failure.status === 401) {
            location.reload(); // the secret key has changed: the browser asks once, instead of every second
            return;
        }
        console.info("the node is not responding:", failure.message);
        clusterView.showSilence();
        activityView.showGap();
        return;
    }
    const [cluster, health, activity] = answers;
    const known = cluster.clusterId || clusterId; // a starting node has no cluster id yet
    if (clusterId !== "" && known !== clusterId) {
        location.reload(); // a different cluster, for example after a restore: discard all observations
        return;
    }
    clusterId = known;
    clusterView.show(cluster, health, brokersView.brokers());
    activityView.show(cluster.node, activity);
}

/** Shows the group list or the group that the URL names, and keeps polling it. */
function showAddress() {
    endRefresh();
    const view = currentView();
    const opened = view.group === "" ? groupsView : groupView;
    document.getElementById("groups").hidden = view.group !== "";
    document.getElementById("group").hidden = view.group === "";
    if (view.group === "") {
        groupView.close();
    }
    opened.open(view);
    endRefresh = repeat(
        (signal) => opened.refresh(view, signal),
        (tookMillis) => Math.min(Math.max(GROUPS_MILLIS.least, tookMillis * GROUPS_IDLE_PARTS), GROUPS_MILLIS.most));
}

addEventListener("hashchange", () => {
    showAddress();
    document.getElementById(currentView().group === "" ? "groups" : "group").scrollIntoView();
});
showAddress();
// In a loop of its own, because this request waits for a leader and must not delay the health summary.
repeat((signal) => brokersView.refresh(signal), () => BROKERS_MILLIS);
repeat(lookAtCluster, () => CLUSTER_MILLIS);
