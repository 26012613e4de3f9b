/** The page's entry point. Polls the cluster state every second, and the brokers and groups less often. */

import {ActivityView} from "./activity-view.js";
import {ask} from "./ask.js";
import {BrokersView} from "./brokers-view.js";
import {ChangesView} from "./changes-view.js";
import {ClusterView} from "./cluster-view.js";
import {currentView, hrefOf, VIEWS} from "./address.js";
import {fillLinks, setText} from "./rows.js";
import {GroupView} from "./group-view.js";
import {GroupsView} from "./groups-view.js";
import {GroupWatch} from "./group-watch.js";
import {OverviewView} from "./overview-view.js";
import {repeat} from "./repeat.js";
import {ReportView} from "./report-view.js";
import {watchReport} from "./report-watch.js";

const CLUSTER_MILLIS = 1_000;

const clusterView = new ClusterView();
const activityView = new ActivityView();
const brokersView = new BrokersView();
const changesView = new ChangesView();
const overviewView = new OverviewView();
const reportView = new ReportView();
const groupView = new GroupView();
const groupsView = new GroupsView(showAddress, new GroupWatch((groups) => {
    clusterView.showGroups(groups);
    overviewView.show({groups});
}));
const views = {overview: overviewView, groups: groupsView, group: groupView, brokers: brokersView, changes: changesView, report: reportView};
let stops = [];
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
    clusterView.show(cluster, health);
    overviewView.show({cluster});
    activityView.show(cluster.node, activity);
}

function showReport(report) {
    clusterView.showReport(report);
    overviewView.show({report});
    brokersView.show(report);
    reportView.show(report);
    document.querySelectorAll(".left-out").forEach((hint) => setText(hint, report.leftOut));
}

/** Shows the view that the URL names, and keeps polling its data. */
function showAddress() {
    stops.forEach((stop) => stop?.());
    const view = currentView();
    const name = view.view === "groups" && view.group !== "" ? "group" : view.view || "overview";
    document.body.dataset.view = name;
    document.querySelectorAll(".view").forEach((element) => element.hidden = element.id !== name);
    fillLinks(document.getElementById("views"), [...VIEWS].map(([each, text]) => ({text, href: hrefOf({view: each}), current: each === view.view})));
    // The report has a loop of its own, because it waits for a leader and must not delay the health summary.
    stops = [views[name]?.open(view), watchReport(name === "brokers" || name === "report", showReport)];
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
repeat(lookAtCluster, () => CLUSTER_MILLIS);
