/** The node's report on what Tidemark gains. */

import {FAILOVERS, failoversOf, FIXES, lossCells, noReport, REPEATS} from "./protection.js";
import {fillSteps, fillTable, setText} from "./rows.js";
import {hrefOf} from "./address.js";
import {count} from "./words.js";
import {PagedTable} from "./paged-table.js";
import {showSkips} from "./skips-view.js";

export class ReportView {

    #report = noReport("Loading …");
    #brokers = new PagedTable(document.querySelector("#report-brokers table"), REPEATS);
    #fixes = new PagedTable(document.querySelector("#report-fixes table"), FIXES);
    #failovers = new PagedTable(document.querySelector("#report-failovers table"), FAILOVERS);

    open() {
        this.show(this.#report);
    }

    show(report) {
        this.#report = report;
        if (document.getElementById("report").hidden) {
            return;
        }
        const {brokers, fixes, losses, topGroups} = report;
        fillTable(document.querySelector("#report-losses table"), losses.map(lossCells));
        setText(document.getElementById("report-conclusion"), report.conclusion);
        showSkips(document.querySelector("#report .skips"), report.skips);
        fillSteps(document.getElementById("report-method"), report.legend.map(({term, meaning}) => ({text: `${term}: ${meaning}`})));
        setText(document.querySelector("#report-failovers .message"), report.failovers.note);
        this.#brokers.show(brokers);
        this.#fixes.show(fixes);
        this.#failovers.show(failoversOf(report));
        fillTable(document.querySelector("#report-groups table"), topGroups.map(({group, broker, mean, peak}) =>
            [{text: group, href: hrefOf({group})}, count(mean, "message"), count(peak, "message"), broker]));
        for (const [id, rows] of Object.entries({brokers, fixes, losses, groups: topGroups, failovers: brokers})) {
            document.getElementById(`report-${id}`).hidden = rows.length === 0;
        }
    }
}
