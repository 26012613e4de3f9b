/** The page's entry point. Polls the cluster state every second, and the brokers and groups less often. */

import {ActivityView} from "./activity-view.js";
import {ask} from "./ask.js";
import {Banner} from "./banner.js";
import {BrokersView} from "./brokers-view.js";
import {ChangesView} from "./changes-view.js";
import {currentView, hrefOf, VIEWS} from "./address.js";
import {explainHeadings, showLegend} from "./legend.js";
import {fillLinks, setText} from "./rows.js";
import {GroupView} from "./group-view.js";
import {GroupsView} from "./groups-view.js";
import {GroupWatch} from "./group-watch.js";
import {ManualView} from "./manual-view.js";
import {OverviewView} from "./overview-view.js";
import {rememberPlace} from "./scroll.js";
import {repeat} from "./repeat.js";
import {ReportView} from "./report-view.js";
import {showNodes} from "./cluster-view.js";
import {watchReport} from "./report-watch.js";

const CLUSTER_MILLIS = 1_000;

/** The failed polls in a row that count as silence behind a load balancer, where one node that hangs fails only some. */
const BALANCED_FAILURES = 3;

const banner = new Banner();
const activityView = new ActivityView();
const brokersView = new BrokersView();
const overviewView = new OverviewView();
const reportView = new ReportView();
const views = {
    overview: overviewView,
    groups: new GroupsView(showAddress, new GroupWatch((groups) => {
        banner.showGroups(groups);
        overviewView.show({groups});
    })),
    group: new GroupView(),
    brokers: brokersView,
    changes: new ChangesView(),
    report: reportView,
    manual: new ManualView(),
};
const respondingNodes = new Set();
let stopView;
let clusterId = "";
let failures = 0;

async function lookAtCluster(signal) {
    let cluster;
    let activity;
    try {
        [cluster, activity] = await Promise.all([ask("api/v1/cluster", {}, signal), ask("api/v1/activity", {}, signal)]);
    } catch (failure) {
        showSilence(failure);
        return;
    }
    const known = cluster.clusterId || clusterId; // a starting node has no cluster id yet
    if (clusterId !== "" && known !== clusterId) {
        location.reload(); // a different cluster, for example after a restore: discard all observations
        return;
    }
    clusterId = known;
    failures = 0;
    respondingNodes.add(cluster.node);
    banner.showCluster(cluster);
    showNodes(cluster);
    overviewView.show({cluster});
    activityView.show({node: cluster.node, ...activity});
}

function showSilence(failure) {
    // Only after a success, so that a proxy that rejects nothing but the API causes no endless reloading.
    if ((failure.status === 401 || failure.unauthorized) && respondingNodes.size > 0) {
        location.reload(); // the password has changed: the browser asks once, instead of every second
        return;
    }
    console.info("the cluster cannot be read:", failure.message);
    if (respondingNodes.size <= 1 || ++failures >= BALANCED_FAILURES) {
        banner.showSilence(failure);
        overviewView.show({cluster: {members: []}});
        activityView.showGap();
    }
}

function showReport(report) {
    banner.showReport(report);
    overviewView.show({report});
    brokersView.show(report);
    reportView.show(report);
    document.querySelectorAll(".left-out").forEach((hint) => setText(hint, report.leftOut));
}

/** Shows the view that the URL names, and keeps polling its data. */
function showAddress() {
    stopView?.();
    const view = currentView();
    const name = view.view === "groups" && view.group !== "" ? "group" : view.view || "overview";
    document.body.dataset.view = name;
    document.querySelectorAll(".view").forEach((element) => element.hidden = element.id !== name);
    fillLinks(document.getElementById("views"), [...VIEWS].map(([each, text]) => ({text, href: hrefOf({view: each}), current: each === view.view})));
    stopView = views[name]?.open(view);
    showLegend();
}

addEventListener("hashchange", (event) => {
    const before = document.body.dataset.view;
    const returns = rememberPlace(event);
    showAddress();
    const turnsPage = new URLSearchParams(new URL(event.oldURL).hash.slice(1)).get("after") !== (currentView().after || null);
    if (!returns && (turnsPage || document.body.dataset.view !== before)) {
        scrollTo(0, 0);
    }
    if (document.body.dataset.view !== before) {
        document.getElementById(`${document.body.dataset.view}-title`).focus({preventScroll: true});
    }
});
explainHeadings();
showAddress();
repeat(lookAtCluster, () => CLUSTER_MILLIS);
repeat(showLegend, () => CLUSTER_MILLIS);
// The report has a loop of its own, because it waits for a leader and must not delay the health summary.
watchReport(showReport);
