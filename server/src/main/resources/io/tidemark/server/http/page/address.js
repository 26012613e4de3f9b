/**
 * The page's view state, kept in the URL fragment so that links can be shared and the back button works.
 *
 * view: "brokers", "cluster", "changes", or "" for groups. In "brokers", broker is the open broker.
 * search, topic, broker, idle, status, sort, after: which groups are listed.
 * group: the open group, or ""; show, cursor: which of its positions are listed.
 * range: the time range of the charts or changes.
 */

const LIST_NAMES = ["search", "topic", "broker", "idle", "status", "sort", "after"];
const NAMES = ["view", ...LIST_NAMES, "group", "show", "cursor", "range"];

/** Other values of "show" that shared links contain. */
const SHOW_ALIASES = new Map([["back", "rewound"], ["held", ""]]);

/** Returns the view in the current URL; missing fields are "". */
export function currentView() {
    const fields = new URLSearchParams(location.hash.slice(1));
    const view = Object.fromEntries(NAMES.map((name) => [name, fields.get(name) ?? ""]));
    view.show = SHOW_ALIASES.get(view.show) ?? view.show;
    // Without a sort order, "after" is a group's name.
    view.sort ||= view.after === "" ? "" : "name";
    return view;
}

/** Returns the fields of a view that select the list of groups. */
export function listOf(view) {
    return Object.fromEntries(LIST_NAMES.map((name) => [name, view[name]]));
}

/** Returns the URL fragment of a view. */
export function hrefOf(view) {
    return `#${new URLSearchParams(Object.entries(view).filter(([, value]) => value !== ""))}`;
}
