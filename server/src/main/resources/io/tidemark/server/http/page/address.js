/**
 * The page's view state, kept in the URL fragment so that links can be shared and the back button works.
 *
 * search, after: which groups are listed; group: the open group, or ""; show, from: which of its positions are listed;
 * topics: the page cursor for a group that the node returns in several pages.
 */

const NAMES = ["search", "after", "group", "show", "from", "topics"];

/** Returns the view in the current URL; missing fields are "". */
export function currentView() {
    const fields = new URLSearchParams(location.hash.slice(1));
    return Object.fromEntries(NAMES.map((name) => [name, fields.get(name) ?? ""]));
}

/** Returns the URL fragment of a view. */
export function hrefOf(view) {
    return `#${new URLSearchParams(Object.entries(view).filter(([, value]) => value !== ""))}`;
}
