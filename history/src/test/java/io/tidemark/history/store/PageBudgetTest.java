package io.tidemark.history.store;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PageBudgetTest {
    private static final Mark EVENT = new Mark(7, 1_000);
    private static final Slot RETURNED = new Slot(HistoryKeys.nameOfRow("orders@billing"), 3);
    private static final Slot WITHHELD = new Slot(HistoryKeys.nameOfRow("salaries@payroll"), 0);

    @Test
    void theCursorNamesNoRowOutsideThePage() {
        assertThat(cursorAt(EVENT)).isEqualTo("7:1000:4:orders@billing");
        assertThat(cursorAt(new Mark(8, 2_000))).isEqualTo("8:2000:0:");
    }

    private static String cursorAt(Mark following) {
        PageBudget budget = new PageBudget(1);
        assertThat(budget.take(EVENT, RETURNED)).isTrue();
        assertThat(budget.take(following, WITHHELD)).isFalse();
        return budget.next();
    }
}
