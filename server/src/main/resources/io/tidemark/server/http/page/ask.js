/** Requests to the address that served this page. Behind a load balancer, each may reach another node. */

/** Default timeout, for requests that the node serves immediately. */
const TIMEOUT_MILLIS = 4_000;

/** Timeout for requests that scan the table or read history. Their responses can take megabytes. */
export const LONG_TIMEOUT_MILLIS = 60_000;

/** The statuses with which a proxy reports a node that it cannot reach. A load balancer sends the next attempt to another. */
const GATEWAY_ERRORS = [502, 503, 504];
const ATTEMPTS_MAX = 3;

/** Returns the URL of a path below the page, which a reverse proxy may serve under a prefix. */
export function urlOf(path) {
    // Not relative to the page's address: fetch rejects a URL that inherits "account:secret@" from it.
    return new URL(path, location.origin + location.pathname);
}

/**
 * Returns the node's JSON response.
 *
 * @param path without a leading slash
 * @param fields the query parameters; those that are "" are omitted
 * @param timeoutMillis the timeout for the whole response
 * @throws {Error} if there is no response or the request is rejected; the message says why. A node's rejection has its
 *     "status". A proxy's own response has "byProxy" instead, and perhaps "needsLogin"
 */
export async function ask(path, fields = {}, signal = undefined, timeoutMillis = TIMEOUT_MILLIS) {
    const query = new URLSearchParams(Object.entries(fields).filter(([, value]) => value !== ""));
    const url = urlOf(query.size === 0 ? path : `${path}?${query}`);
    const options = {signal: AbortSignal.any([AbortSignal.timeout(timeoutMillis), ...(signal ? [signal] : [])]), redirect: "manual"};
    for (let attempt = 1; ; attempt++) {
        const [response, body] = await read(url, options).catch((cause) => {
            throw cause.name === "TimeoutError" ? new Error(`there was no response in ${timeoutMillis / 1_000} s`, {cause}) : cause;
        });
        const {ok, status} = response;
        // A 503 from /health/ready is a valid response.
        if (body !== undefined && (ok || body.ready !== undefined)) {
            return body;
        }
        if (typeof body?.error === "string" && status !== 502 && status !== 504) {
            throw Object.assign(new Error(body.error), {status});
        }
        if (!GATEWAY_ERRORS.includes(status) || attempt === ATTEMPTS_MAX) {
            throw proxyFailure(response);
        }
    }
}

/** Returns the response and its body; the body is undefined unless it is JSON, as all of a node's are. */
async function read(url, options) {
    const response = await fetch(url, options);
    return [response, response.headers.get("Content-Type")?.startsWith("application/json") ? await response.json() : undefined];
}

function proxyFailure({ok, status, type}) {
    const needsLogin = ok || status === 401 || type === "opaqueredirect";
    const message = needsLogin ? "the proxy seems to want a login; reload the page to log in" : `the proxy responded with HTTP ${status}`;
    return Object.assign(new Error(message), {byProxy: true, needsLogin, unauthorized: status === 401});
}

/**
 * Follows a listing's cursor for at most pagesMax pages.
 *
 * @param member the name of the listed items in a page
 * @returns the last page that was read, with the items of all pages; complete only if every page was
 */
export async function askPages(path, fields, member, pagesMax, signal) {
    let all = {[member]: [], complete: true, next: ""};
    for (let pages = 0; pages < pagesMax && all.next !== null; pages++) {
        const page = await ask(path, {...fields, after: all.next}, signal, LONG_TIMEOUT_MILLIS);
        all = {...page, [member]: all[member].concat(page[member]), complete: all.complete && page.complete};
    }
    return all;
}
