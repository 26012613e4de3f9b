/** Returns to the old place when the user goes back or forward. The browser cannot, because a view's content arrives later. */

const RESTORE_MILLIS = 2_000;

const places = new Map();

history.scrollRestoration = "manual";
history.replaceState({visited: true}, "");

/**
 * Call this before the view changes.
 *
 * @returns whether the user has been at the new address before, so that its old place will be restored
 */
export function rememberPlace({oldURL, newURL}) {
    places.set(oldURL, scrollY);
    const place = history.state?.visited ? places.get(newURL) : undefined;
    history.replaceState({visited: true}, "");
    if (place === undefined) {
        return false;
    }
    const until = performance.now() + RESTORE_MILLIS;
    const restore = () => {
        if (location.href === newURL) {
            scrollTo(0, place);
            if (Math.abs(scrollY - place) > 1 && performance.now() < until) {
                requestAnimationFrame(restore);
            }
        }
    };
    requestAnimationFrame(restore);
    return true;
}
