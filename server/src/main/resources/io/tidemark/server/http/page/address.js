/**
 * The page's view state, kept in the URL fragment so that links can be shared and the back button works.
 *
 * view: one of VIEWS. Without it, a group or a field of the list means "groups", and otherwise the overview is shown.
 * In "brokers", broker is the open broker.
 * search, topic, broker, idle, status, sort, after: which groups are listed.
 * group: the open group, or ""; show, order, cursor: which of its positions are listed.
 * range: the time range of the charts or changes.
 * page, section: the place in the manual.
 */

/** The views and their titles, in the order of the navigation. */
export const VIEWS = new Map([
    ["", "Overview"], ["groups", "Groups"], ["brokers", "Brokers"], ["changes", "Changes"], ["report", "Report"], ["cluster", "Nodes"],
    ["manual", "Manual"],
]);

const LIST_NAMES = ["search", "topic", "broker", "idle", "status", "sort", "after"];
const NAMES = ["view", ...LIST_NAMES, "group", "show", "order", "cursor", "range", "page", "section"];

/** Other values of "show" that shared links contain. */
const SHOW_ALIASES = new Map([["back", "rewound"], ["held", ""]]);

/** Returns the view in the current URL; missing fields are "". */
export function currentView() {
    const fields = new URLSearchParams(location.hash.slice(1));
    const view = Object.fromEntries(NAMES.map((name) => [name, fields.get(name) ?? ""]));
    if (view.view === "" || !VIEWS.has(view.view)) {
        view.view = impliesGroups(view) ? "groups" : "";
    }
    view.show = SHOW_ALIASES.get(view.show) ?? view.show;
    // Without a sort order, "after" is a group's name.
    view.sort ||= view.after === "" ? "" : "name";
    return view;
}

/** Returns the fields of a view that select the list of groups. */
export function listOf(view) {
    return {view: "groups", ...Object.fromEntries(LIST_NAMES.map((name) => [name, view[name]]))};
}

/** Returns the URL fragment of a view. */
export function hrefOf(view) {
    const fields = view.view === "groups" && impliesGroups(view) ? {...view, view: ""} : view;
    return `#${new URLSearchParams(Object.entries(fields).filter(([, value]) => value !== ""))}`;
}

/** Returns the URL fragment of a place in the manual. */
export function manualHref(page, section = "") {
    return hrefOf({view: "manual", page, section});
}

function impliesGroups(view) {
    return [...LIST_NAMES, "group"].some((name) => view[name]);
}
