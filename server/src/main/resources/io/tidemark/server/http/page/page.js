/** The page's entry point. Polls the cluster state every second, and the brokers and groups less often. */

import {ActivityView} from "./activity-view.js";
import {ask} from "./ask.js";
import {BrokersView} from "./brokers-view.js";
import {ChangesView} from "./changes-view.js";
import {ClaimsView} from "./claims-view.js";
import {ClusterView} from "./cluster-view.js";
import {currentView, hrefOf, VIEWS} from "./address.js";
import {fillLinks} from "./rows.js";
import {GroupView} from "./group-view.js";
import {GroupsView} from "./groups-view.js";
import {GroupWatch} from "./group-watch.js";
import {OverviewView} from "./overview-view.js";
import {repeat} from "./repeat.js";
import {ReportView} from "./report-view.js";

const CLUSTER_MILLIS = 1_000;
const BROKERS_MILLIS = 2_000;

const clusterView = new ClusterView();
const activityView = new ActivityView();
const brokersView = new BrokersView();
const claimsView = new ClaimsView();
const changesView = new ChangesView(claimsView);
const overviewView = new OverviewView(claimsView);
const reportView = new ReportView(claimsView);
const groupView = new GroupView(claimsView);
const groupsView = new GroupsView(showAddress, new GroupWatch((groups) => {
    clusterView.showGroups(groups);
    overviewView.show({groups});
}));
const views = {overview: overviewView, groups: groupsView, group: groupView, brokers: brokersView, changes: changesView, report: reportView};
let stopPolling = () => {};
let clusterId = "";

async function lookAtCluster(signal) {
    const asked = ["/api/v1/cluster", "/health/ready", "/api/v1/activity"].map((path) => ask(path, {}, signal));
    let responses;
    try {
        responses = await Promise.all(asked);
    } catch (failure) {
        if (failure.status === 401) {
            location.reload(); // the secret key has changed: the browser asks once, instead of every second
            return;
        }
        console.info("the node is not responding:", failure.message);
        clusterView.showSilence();
        overviewView.show({cluster: {members: []}});
        activityView.showGap();
        return;
    }
    const [cluster, health, activity] = responses;
    const known = cluster.clusterId || clusterId; // a starting node has no cluster id yet
    if (clusterId !== "" && known !== clusterId) {
        location.reload(); // a different cluster, for example after a restore: discard all observations
        return;
    }
    clusterId = known;
    clusterView.show(cluster, health, claimsView.brokers(), brokersView.verdicts());
    overviewView.show({cluster});
    activityView.show(cluster.node, activity);
}

async function refreshVerdicts(signal) {
    await brokersView.refresh(signal);
    clusterView.showVerdicts(brokersView.verdicts());
    overviewView.show({verdicts: brokersView.verdicts()});
    reportView.showVerdicts(brokersView.verdicts());
}

/** Shows the view that the URL names, and keeps polling its data. */
function showAddress() {
    stopPolling();
    const view = currentView();
    const name = view.view === "groups" && view.group !== "" ? "group" : view.view || "overview";
    document.body.dataset.view = name;
    document.querySelectorAll(".view").forEach((element) => element.hidden = element.id !== name);
    fillLinks(document.getElementById("views"), [...VIEWS].map(([each, text]) => ({text, href: hrefOf({view: each}), current: each === view.view})));
    stopPolling = views[name]?.open(view) ?? (() => {});
}

addEventListener("hashchange", () => {
    const before = document.body.dataset.view;
    showAddress();
    if (document.body.dataset.view !== before) {
        scrollTo(0, 0);
        document.getElementById(`${document.body.dataset.view}-title`).focus({preventScroll: true});
    }
});
showAddress();
// In loops of their own, because these requests wait for a leader and must not delay the health summary.
repeat((signal) => claimsView.refresh(signal), () => BROKERS_MILLIS);
repeat(refreshVerdicts, () => BROKERS_MILLIS);
repeat(lookAtCluster, () => CLUSTER_MILLIS);
