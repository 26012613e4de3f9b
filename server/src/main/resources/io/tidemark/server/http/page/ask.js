/** Asking the node that this page came from. */

/** For answers that are there at once. */
const PATIENCE_MILLIS = 4_000;

/**
 * The JSON that the node answers.
 *
 * @param fields what stands behind the '?'; those that are "" are left out
 * @param patienceMillis how long the whole answer may take
 * @throws {Error} whose message says why there is no answer, or why the node refuses
 */
export async function ask(path, fields = {}, signal = undefined, patienceMillis = PATIENCE_MILLIS) {
    const query = new URLSearchParams(Object.entries(fields).filter(([, value]) => value !== ""));
    // Relative to the origin: fetch rejects a URL that inherits "account:secret@" from the page's address.
    const url = new URL(query.size === 0 ? path : `${path}?${query}`, location.origin);
    const signals = [AbortSignal.timeout(patienceMillis), ...(signal ? [signal] : [])];
    const response = await fetch(url, {signal: AbortSignal.any(signals)});
    const body = await response.json();
    // /health/ready tells by its status too that a node is not ready, and that is an answer.
    if (body.error !== undefined) {
        throw Object.assign(new Error(body.error), {status: response.status});
    }
    return body;
}
